package moldau.server.lag;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import moldau.base.Containment;
import moldau.client.engine.admin.ClusterAdmin;
import moldau.client.engine.admin.GroupDescription.Member;
import moldau.client.Refused;
import moldau.client.TopicPartition;
import moldau.client.Unreachable;
import moldau.server.client.NodeConnection;
import moldau.server.client.NodeConnection.Job;
import moldau.state.cluster.ClusterImage;
import moldau.state.group.GroupSnapshot;
import moldau.state.group.offsets.TopicOffsets;
import moldau.status.GroupPosition;
import moldau.status.LagAges;
import moldau.status.LagScope;
import moldau.status.MemberFetches;
import moldau.status.PartitionLag;
import moldau.wire.Errors;
import moldau.wire.message.ListGroupsResponse;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Measures the lag of this node's groups, again and again. The committed offsets come from the node's own memory. Only
/// the bounds of the logs and single records come from their leaders. Not thread-safe.
final class LagRounds implements AutoCloseable {

    static final long PAUSE_MS = 5_000;

    private static final Logger LOG = LoggerFactory.getLogger(LagRounds.class);

    private final int nodeId;
    private final LagTally.Limits limits;
    private final KnownAssignments assignments = new KnownAssignments();
    private final RepeatedSort<GroupSnapshot> byRank = new RepeatedSort<>(LagTally.BY_RANK);
    private final RepeatedSort<GroupSnapshot> byName = new RepeatedSort<>(
            Comparator.comparing((GroupSnapshot each) -> each.listing().groupId()).thenComparing(LagTally.BY_RANK));
    private final ShareGroupSurvey queues;
    private final LagAges ages;
    /// Null before the first round.
    private LagTally previous;

    LagRounds(int nodeId, LagTally.Limits limits, NodeConnection cluster, Containment containment) {
        this.nodeId = nodeId;
        this.limits = limits;
        this.queues = new ShareGroupSurvey(cluster, containment);
        this.ages = new LagAges(changes -> cluster.consumer(Job.LAG_METRICS, changes), (int) (60_000 / PAUSE_MS));
    }

    /// Returns the lags in the order of the groups' names. Blocks.
    ///
    /// @throws Unreachable if the node cannot reach itself, which would leave all lag unknown
    List<GroupLag> next(ClusterAdmin admin, ClusterImage image, List<GroupSnapshot> groups) {
        assignments.update(admin, nodeId, groups);
        queues.refresh(groups.stream().map(GroupSnapshot::listing).filter(GroupPosition::isQueue)
                .map(ListGroupsResponse.Group::groupId).collect(Collectors.toSet()), image);
        LogBounds bounds = LogBounds.ask(admin, image, List.of(nodeId), Stream.concat(topics(groups), queues.topics()));
        List<Integer> brokers = List.copyOf(bounds.starts().responding());
        if (!brokers.contains(nodeId)) throw new Unreachable("the node does not respond to its own client");
        if (bounds.ends().isDenied()) throw new Refused(Errors.CLUSTER_AUTHORIZATION_FAILED, "end offsets", null);
        var tally = new LagTally(limits, bounds.starts(), bounds.ends(), fetches(admin, groups, bounds));
        if (previous != null) tally.follow(previous);
        previous = tally;
        var counted = new GroupLag[groups.size()];
        var partitions = new ArrayList<PartitionLag>();
        for (int i : byRank.indexes(groups)) {
            GroupSnapshot each = groups.get(i);
            counted[i] = GroupPosition.isQueue(each.listing())
                    ? tally.ofQueue(each, queues.of(each.listing().groupId()))
                    : tally.ofConsumers(each, assignments.of(each)).withIsKnown(assignments.has(each));
            for (TopicLag topic : counted[i].topics()) partitions.addAll(topic.partitions());
        }
        try {
            ages.learn(admin, bounds.ends().known(), partitions.stream(), brokers);
        } catch (Unreachable | Refused e) {
            LOG.debug("Some lag in time is not known", e);
        }
        var timed = new ArrayList<GroupLag>(counted.length);
        for (int i : byName.indexes(groups)) {
            // Two coordinators can hold one name after somebody has added partitions to the offsets topic.
            if (!timed.isEmpty() && timed.getLast().group().equals(counted[i].group())) timed.removeLast();
            timed.add(counted[i].timed(ages::timed));
        }
        return timed;
    }

    private Stream<String> topics(List<GroupSnapshot> groups) {
        var topics = new HashSet<String>();
        for (GroupSnapshot group : groups) {
            for (TopicOffsets each : group.offsets()) topics.add(each.topic());
            topics.addAll(LagScope.topics(assignments.of(group)));
        }
        return topics.stream();
    }

    /// Asks where members fetch the partitions that have records, but no commit.
    private MemberFetches fetches(ClusterAdmin admin, List<GroupSnapshot> groups, LogBounds bounds) {
        var members = new HashMap<String, List<Member>>();
        var topics = new HashSet<String>();
        for (GroupSnapshot group : groups) {
            for (TopicPartition each : LagTally.uncommitted(group, assignments.of(group), bounds.ends())) {
                if (bounds.starts().of(each) >= bounds.ends().of(each)) continue;
                members.put(group.listing().groupId(), assignments.of(group));
                topics.add(each.topic());
            }
        }
        return MemberFetches.ask(admin, bounds.starts().responding(), members, topics, false);
    }

    @Override
    public void close() {
        queues.close();
    }
}
