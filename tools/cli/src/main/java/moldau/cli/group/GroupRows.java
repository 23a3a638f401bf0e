package moldau.cli.group;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import moldau.client.Refused;
import moldau.client.TopicPartition;
import moldau.client.engine.admin.AdminOffsets;
import moldau.client.engine.admin.ClusterAdmin;
import moldau.client.engine.admin.Committed;
import moldau.client.engine.admin.GroupDescription;
import moldau.client.engine.admin.KeyedResults;
import moldau.status.GroupPosition;
import moldau.status.LagCount;
import moldau.status.PartitionLag;
import moldau.wire.Errors;
import moldau.wire.message.MetadataResponse;

/// The [GroupRow]s of groups, read with the same few requests for any number of them.
public final class GroupRows {
    private static final Committed NOTHING = new Committed(-1, -1, "");
    /// The ends are looked up again if a topic was deleted between two requests.
    private static final int ATTEMPTS_MAX = 3;

    private final KeyedResults<String, GroupPosition> positions;
    private final Map<String, List<PartitionLag>> lags;
    private Map<String, MetadataResponse.Topic> topics;

    private GroupRows(ClusterAdmin admin, Collection<GroupDescription> groups, boolean needsLeaders) {
        positions = GroupPosition.ofAll(admin, groups);
        Collection<GroupPosition> found = positions.successes().values();
        var partitions = new TreeSet<TopicPartition>();
        for (GroupPosition each : found) partitions.addAll(each.partitions());
        lags = LagCount.of(admin, found, ends(admin, partitions, needsLeaders));
    }

    /// Reads the groups' offsets, and waits for the leaders of their partitions.
    public static GroupRows read(ClusterAdmin admin, Collection<GroupDescription> groups) {
        return new GroupRows(admin, groups, true);
    }

    /// As [#read], but the end of a partition without a leader is unknown, so that an outage does not hide the others.
    public static GroupRows withGaps(ClusterAdmin admin, Collection<GroupDescription> groups) {
        return new GroupRows(admin, groups, false);
    }

    private Map<TopicPartition, Long> ends(ClusterAdmin admin, Set<TopicPartition> partitions, boolean needsLeaders) {
        List<String> names = partitions.stream().map(TopicPartition::topic).toList();
        for (int attempt = 1;; attempt++) {
            topics = admin.topics().metadata(names).await().all();
            var measured = topics.values().stream().flatMap(topic -> topic.partitions().stream()
                    .filter(each -> needsLeaders || each.leaderId() >= 0)
                    .map(each -> new TopicPartition(topic.name(), each.partitionIndex())));
            try {
                return admin.offsets().at(measured.filter(partitions::contains).toList(), AdminOffsets.LATEST);
            } catch (Refused gone) {
                if (gone.code() != Errors.UNKNOWN_TOPIC_OR_PARTITION || attempt == ATTEMPTS_MAX) throw gone;
            }
        }
    }

    /// Returns a row for each partition that counts for the group's lag.
    ///
    /// @throws Refused if its offsets or one of its topics may not be described
    public List<GroupRow> of(GroupDescription group) {
        GroupPosition position = positions.get(group.group());
        Map<TopicPartition, GroupDescription.Member> readers = new TreeMap<>();
        for (GroupDescription.Member each : group.members()) {
            for (TopicPartition mine : each.assigned()) readers.put(mine, each);
        }
        var rows = new ArrayList<GroupRow>();
        for (PartitionLag each : lags.get(group.group())) {
            MetadataResponse.Topic topic = topics.get(each.partition().topic());
            if (!Errors.retriable(topic.errorCode())) Refused.check(topic.errorCode(), "topic " + topic.name(), null);
            int epoch = position.offsets().getOrDefault(each.partition(), NOTHING).leaderEpoch();
            rows.add(new GroupRow(
                    each.partition(), each.offset(), epoch, each.end(), each.records(), readers.get(each.partition())));
        }
        return rows;
    }
}
