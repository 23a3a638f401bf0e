package moldau.broker.coordinator;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;
import java.util.function.BiPredicate;
import moldau.base.Random;
import moldau.base.Task;
import moldau.base.metrics.Durations;
import moldau.broker.config.TopicTuning;
import moldau.broker.connection.Presence;
import moldau.broker.metrics.GroupFigures;
import moldau.broker.observer.GroupHistories;
import moldau.broker.partition.Component;
import moldau.broker.partition.Partition;
import moldau.broker.partition.Shard;
import moldau.state.Decision;
import moldau.state.PendingReply;
import moldau.state.Refusal;
import moldau.state.Reply;
import moldau.state.Transaction;
import moldau.state.UnreadOffsets;
import moldau.state.cluster.ClusterDelta;
import moldau.state.cluster.ClusterImage;
import moldau.state.cluster.TopicImage;
import moldau.state.group.GroupCoordinator;
import moldau.state.group.GroupSnapshot;
import moldau.state.group.common.Caller;
import moldau.state.group.common.DisconnectPolicy;
import moldau.state.group.common.GroupEvent;
import moldau.state.group.common.GroupLimits;
import moldau.state.group.common.GroupRecord;
import moldau.state.group.common.GroupRecords;
import moldau.state.group.consumer.ConsumerLimits;
import moldau.state.group.offsets.LogStarts;
import moldau.state.group.share.ShareLimits;
import moldau.state.group.streams.StreamsLimits;
import moldau.wire.WireWriter;
import moldau.wire.message.DescribeClusterResponse;
import moldau.wire.message.ListGroupsRequest;
import moldau.wire.message.ListGroupsResponse;
import moldau.wire.message.OffsetFetchRequest;

/// The group coordinators of one shard: one for each partition of `__consumer_offsets` that we lead
/// there. On the shard's loop.
public final class GroupCoordinators implements Component {
    private final Shard shard;
    private final GroupHistories histories;
    private final long prolongedOffsetsMax;
    private final Coordinators<GroupRecord, GroupCoordinator> coordinators;
    /// Of coordinators that have ended, so that the sums never fall.
    private final EnumMap<GroupEvent, Long> formerEvents = new EnumMap<>(GroupEvent.class);

    /// Asks one coordinator.
    public interface Question<A> {
        Decision<GroupRecord, A> ask(
                GroupCoordinator coordinator, Caller caller, PendingReply<A> owed);
    }

    /// Who asks, as the connection knows them.
    ///
    /// @param host as Kafka shows it: a slash and the address
    /// @param member the connection of a member, whose end will be reported to [#closed]; else null
    /// @param matchable which topics a regular expression may match for this client
    public record Client(String clientId, String host, int version, long connectedNanos, MemberLink member,
            BiPredicate<ClusterImage, String> matchable) {}

    /// @param reconnectsAtOnce whether the client has said that it replaces a closed connection at once
    public record MemberLink(Presence presence, boolean reconnectsAtOnce) {}

    /// @param prolongedOffsetsMax how many offsets of this shard may stay beyond a retention that nobody has set
    public GroupCoordinators(
            Shard shard, TopicTuning.Source tunings, long prolongedOffsetsMax, GroupLimits limits,
            ConsumerLimits.OfGroup consumerLimits, ShareLimits.OfGroup shareLimits,
            StreamsLimits.OfGroup streamsLimits, DisconnectPolicy disconnects, int commitTimeoutMs, Random random,
            GroupHistories histories, BiConsumer<Partition, RuntimeException> cannotLoad) {
        this.histories = histories;
        this.shard = shard;
        this.prolongedOffsetsMax = prolongedOffsetsMax;
        var topics = new TopicsOfShard(shard, tunings);
        this.coordinators = new Coordinators<>(shard, CoordinatorTopics.OFFSETS, new Format(),
                () -> new GroupCoordinator(
                        limits, consumerLimits, shareLimits, streamsLimits, disconnects, topics, random),
                commitTimeoutMs, cannotLoad);
    }

    @Override
    public void leads(Partition partition) {
        coordinators.leads(partition, hosted -> {
            hosted.machine().calendar(shard.clock().nowMs(), shard.clock().wallMs());
            hosted.machine().observations().listener(histories);
            hosted.machine().offsetRoom(() -> offsetRoom(hosted.machine()));
        });
    }

    /// A coordinator may use what the others leave, and in any case its share. They give way at their next check.
    private long offsetRoom(GroupCoordinator asking) {
        long left = prolongedOffsetsMax;
        int count = 0;
        for (var each : coordinators.all()) {
            if (each.machine() != asking) left -= each.machine().prolongedOffsetCount();
            count++;
        }
        return Math.max(left, prolongedOffsetsMax / Math.max(1, count));
    }

    @Override
    public void follows(Partition partition) {
        coordinators.follows(partition);
    }

    @Override
    public void stop() {
        coordinators.stop();
    }

    @Override
    public void leadsNoMore(Partition partition) {
        var hosted = partition.name().topic().equals(CoordinatorTopics.OFFSETS)
                ? coordinators.at(partition.name().partition()) : null;
        if (hosted != null) addEvents(hosted.machine(), formerEvents);
        coordinators.leadsNoMore(partition);
    }

    private static void addEvents(GroupCoordinator machine, Map<GroupEvent, Long> to) {
        for (GroupEvent each : GroupEvent.values()) to.merge(each, machine.count(each), Long::sum);
    }

    public GroupFigures figures() {
        var groups = new ArrayList<ListGroupsResponse.Group>();
        long offsets = 0;
        int active = 0;
        int loading = 0;
        int failed = 0;
        var events = new EnumMap<>(formerEvents);
        for (var each : coordinators.all()) {
            addEvents(each.machine(), events);
            if (each.isActive()) {
                groups.addAll(each.machine().listGroups(ListGroupsRequest.DEFAULT).answer().groups());
                offsets += each.machine().offsetCount();
                active++;
            } else if (each.hasFailed()) {
                failed++;
            } else {
                loading++;
            }
        }
        return new GroupFigures(groups, events, offsets,
                new GroupFigures.Partitions(active, loading, failed));
    }

    /// Returns the groups of a partition, or null unless this broker has loaded it.
    public List<GroupSnapshot> snapshots(int partition) {
        var hosted = coordinators.at(partition);
        return hosted != null && hosted.isActive() ? hosted.machine().observations().snapshots() : null;
    }

    /// @return the partitions whose coordinators have added theirs
    List<Integer> addUnread(UnreadOffsets to) {
        return coordinators.visitActive(machine -> machine.addUnread(to, shard.clock().wallMs()));
    }

    /// As [GroupCoordinator#questionsBefore]; none unless this broker has loaded the partition.
    public List<LogStarts.Question> questionsBefore(int partition, OffsetFetchRequest request) {
        var hosted = coordinators.at(partition);
        return hosted != null && hosted.isActive() ? hosted.machine().questionsBefore(request) : List.of();
    }

    /// Describes what has been observed of a group, if this shard coordinates it.
    public DescribeClusterResponse.GroupActivity activity(String group) {
        TopicImage topic = shard.image().topic(CoordinatorTopics.OFFSETS);
        var hosted = topic == null ? null
                : coordinators.at(CoordinatorTopics.partitionOf(group, topic.partitionCount()));
        if (hosted == null || !hosted.isActive()) return DescribeClusterResponse.GroupActivity.DEFAULT;
        return histories.describe(group,
                () -> hosted.machine().observations().activity(group, shard.clock().nowMs(), shard.clock().wallMs()));
    }

    /// Consumer groups look at topics that changed, and committed offsets of deleted topics go with
    /// them (behaviour 149).
    @Override
    public void applied(ClusterDelta delta) {
        var changes = TopicChanges.of(delta);
        // ACLs decide which topics a regular expression matches.
        boolean hasOtherAcls = delta.before().acls() != delta.after().acls();
        if (changes.isEmpty() && !hasOtherAcls && !TopicChanges.hasPurged(delta)) return;
        for (var hosted : coordinators.all()) {
            if (hosted.isActive()) hosted.<Boolean>ask(NOBODY, machine -> _ -> {
                machine.topicsChanged(changes.names(), changes.otherNames() || hasOtherAcls);
                machine.calendar(shard.clock().nowMs(), shard.clock().wallMs());
                machine.partitionsCreated(changes.created());
                return machine.topicsDeleted(changes.deleted());
            });
        }
    }

    /// Runs `request` at once, unless the partition's coordinator is loading. See [LoadWaiters].
    public void whenLoaded(int partition, Task request) {
        var hosted = coordinators.at(partition);
        if (hosted == null) request.run();
        else hosted.whenLoaded(request);
    }

    /// Asks the coordinator of a partition; the reply comes on this shard's loop.
    public <A> void ask(int partition, Client client, Reply<A> reply, Question<A> question) {
        // The news of a connection's end may have overtaken its last request.
        Caller.Connection connection = client.member() == null || client.member().presence().isGone() ? null
                : new Caller.Connection(client.member().presence(), client.member().reconnectsAtOnce());
        var caller = new Caller(client.clientId(), client.host(), client.version(),
                shard.clock().nowMs(), shard.clock().wallMs(), client.connectedNanos(), connection,
                topic -> client.matchable().test(shard.image(), topic));
        coordinators.ask(partition, reply, machine -> owed -> question.ask(machine, caller, owed));
    }

    /// A connection has closed that members of groups may have used. Callable from any loop.
    public void closed(Presence connection) {
        shard.loop().insist(() -> {
            for (var hosted : coordinators.all()) {
                if (!hosted.isActive() || !hosted.machine().connections().uses(connection)) continue;
                hosted.<Boolean>ask(NOBODY, machine -> _ -> {
                    machine.connections().closed(connection, shard.clock().nowMs());
                    return Decision.answer(true);
                });
            }
        });
    }

    /// A transaction ended in a partition of `__consumer_offsets`: what it committed counts now, or never.
    ///
    /// @param offset of the marker, which has just been appended
    public void marker(int partition, Transaction transaction, boolean committed, long offset) {
        var hosted = coordinators.at(partition);
        if (hosted != null) hosted.marker(transaction, committed, offset);
    }

    private static final Reply<Boolean> NOBODY = new Reply<>() {
        @Override
        public void answer(Boolean done) {}

        @Override
        public void refused(Refusal why) {} // expiry will find them
    };

    private record Format() implements RecordFormat<GroupRecord> {
        @Override
        public GroupRecord read(ByteBuffer key, ByteBuffer value) {
            return GroupRecords.read(key, value);
        }

        @Override
        public void writeKey(GroupRecord record, WireWriter out) {
            GroupRecords.writeKey(record, out);
        }

        @Override
        public boolean writeValue(GroupRecord record, WireWriter out) {
            if (GroupRecords.isTombstone(record)) return false;
            GroupRecords.writeValue(record, out);
            return true;
        }
    }

    /// How long the partitions took to load, since this broker started.
    public Durations loadTimes() {
        return coordinators.loadTimes();
    }
}
