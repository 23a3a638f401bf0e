package moldau.state.group.streams;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import moldau.base.NotReplayed;
import moldau.state.Machine;
import moldau.state.group.common.ConsumerState;
import moldau.state.group.common.Group;
import moldau.state.group.common.GroupRecord;
import moldau.state.group.common.GroupType;
import moldau.state.group.common.TopicDigest;
import moldau.state.group.common.Topics;
import moldau.state.streams.CurrentTasks;
import moldau.state.streams.GroupTask;
import moldau.state.streams.GroupTopology;
import moldau.state.streams.TaskRoles;
import moldau.state.streams.TopologyLayout;
import moldau.wire.message.StreamsGroupHeartbeatRequest.TaskOffset;
import moldau.wire.message.StreamsGroupHeartbeatResponse.EndpointPartitions;
import moldau.wire.record.StreamsGroupCurrentMemberAssignmentKey;
import moldau.wire.record.StreamsGroupCurrentMemberAssignmentValue;
import moldau.wire.record.StreamsGroupMemberMetadataKey;
import moldau.wire.record.StreamsGroupMemberMetadataValue;
import moldau.wire.record.StreamsGroupMetadataKey;
import moldau.wire.record.StreamsGroupMetadataValue;
import moldau.wire.record.StreamsGroupTargetAssignmentMemberKey;
import moldau.wire.record.StreamsGroupTargetAssignmentMemberValue;
import moldau.wire.record.StreamsGroupTargetAssignmentMetadataKey;
import moldau.wire.record.StreamsGroupTargetAssignmentMetadataValue;
import moldau.wire.record.StreamsGroupTopologyKey;
import moldau.wire.record.StreamsGroupTopologyValue;

/// A streams group (KIP-1071) as its records have it: a topology, members that are threads of an application, and for
/// each the tasks that it is to have and those that it has.
public final class StreamsGroup implements Group {
    /// The epoch of a group that no member has joined yet.
    private static final int FIRST_EPOCH = 1;
    private static final String NOT_READY = "NotReady";

    private final String id;
    private final SortedMap<String, StreamsGroupMemberMetadataValue> members = new TreeMap<>();
    private final Map<String, CurrentTasks> standings = new TreeMap<>();
    private final Map<String, TaskRoles> targets = new TreeMap<>();
    private StreamsGroupMetadataValue head;
    private StreamsGroupTargetAssignmentMetadataValue targetHead;
    private GroupTopology topology;

    @NotReplayed("Each member gets a new session from a new leader.")
    private final Map<String, Presence> presences = new HashMap<>();
    /// The cached layout and endpoints are null when they must be recomputed.
    @NotReplayed("It is computed when it is needed.")
    private TopologyLayout layout;
    @NotReplayed("It is computed when it is needed.")
    private Directory endpoints;
    @NotReplayed("It is computed when it is needed.")
    private long digest;
    /// The end of the initial rebalance delay, before which no tasks are assigned.
    @NotReplayed("Timers start again with each leader.")
    long gathersUntilMs = Long.MIN_VALUE;
    /// When its epoch began.
    @NotReplayed("Timers start again with each leader.")
    long changedMs;
    /// The member that has asked all to stop; null if none has.
    @NotReplayed("Kafka's records have no field for it.")
    String stoppedBy;

    /// The state of a member that is kept only in memory.
    static final class Presence {
        long sessionEndMs = Machine.NEVER;
        /// The deadline for the member to revoke its tasks.
        long revokeEndMs = Machine.NEVER;
        /// The tasks that the member last reported owning; null if it has reported none to this coordinator.
        TaskRoles claimed;
        /// When to resend the assignment, if the member has not reported owning it by then.
        long remindMs = Long.MIN_VALUE;
        List<TaskOffset> offsets = List.of();
        List<TaskOffset> endOffsets = List.of();

        long endMs() {
            return Math.min(sessionEndMs, revokeEndMs);
        }
    }

    /// The partitions that each endpoint serves, for interactive queries.
    ///
    /// @param epoch a hash of the rows, because a counter would restart with each coordinator
    record Directory(int epoch, List<EndpointPartitions> rows) {}

    public StreamsGroup(String id) {
        this.id = id;
    }

    public void apply(GroupRecord.Streams record) {
        endpoints = null;
        switch (record.key()) {
            case StreamsGroupMetadataKey _ -> head = (StreamsGroupMetadataValue) record.value();
            case StreamsGroupTargetAssignmentMetadataKey _ ->
                    targetHead = (StreamsGroupTargetAssignmentMetadataValue) record.value();
            case StreamsGroupTopologyKey _ -> {
                topology = record.value() instanceof StreamsGroupTopologyValue it ? new GroupTopology(it) : null;
                layout = null;
            }
            case StreamsGroupMemberMetadataKey key -> {
                members.compute(key.memberId(), (_, _) -> (StreamsGroupMemberMetadataValue) record.value());
                if (record.value() == null) presences.remove(key.memberId());
            }
            case StreamsGroupTargetAssignmentMemberKey key -> targets.compute(key.memberId(), (_, _) ->
                    record.value() instanceof StreamsGroupTargetAssignmentMemberValue it
                            ? StreamsGroupRecords.target(it) : null);
            case StreamsGroupCurrentMemberAssignmentKey key -> standings.compute(key.memberId(), (_, _) ->
                    record.value() instanceof StreamsGroupCurrentMemberAssignmentValue it
                            ? StreamsGroupRecords.standing(it) : null);
            default -> throw new AssertionError(record.key());
        }
    }

    /// Whether every record of the group has been deleted by a tombstone.
    public boolean isGone() {
        return head == null && targetHead == null && topology == null
                && members.isEmpty() && standings.isEmpty() && targets.isEmpty();
    }

    /// In the order that Kafka's coordinator can replay.
    @Override
    public List<GroupRecord> tombstones() {
        var all = new ArrayList<GroupRecord>();
        for (String each : standings.keySet()) all.add(StreamsGroupRecords.standing(id, each, null));
        for (String each : targets.keySet()) all.add(StreamsGroupRecords.target(id, each, null));
        all.add(StreamsGroupRecords.targetHead(id, null));
        for (String each : members.keySet()) all.add(StreamsGroupRecords.member(id, each, null));
        all.add(StreamsGroupRecords.head(id, null));
        all.add(StreamsGroupRecords.topology(id, null));
        return all;
    }

    StreamsGroupMetadataValue head() {
        return head == null ? StreamsGroupMetadataValue.DEFAULT.withEpoch(FIRST_EPOCH) : head;
    }

    int epoch() {
        return head().epoch();
    }

    int targetEpoch() {
        return targetHead == null ? FIRST_EPOCH : targetHead.assignmentEpoch();
    }

    long targetWallMs() {
        return targetHead == null ? 0 : targetHead.assignmentTimestamp();
    }

    GroupTopology topology() {
        return topology == null ? GroupTopology.NONE : topology;
    }

    public SortedMap<String, StreamsGroupMemberMetadataValue> members() {
        return Collections.unmodifiableSortedMap(members);
    }

    /// The member that has this instance id; null if none has.
    String memberOf(String instanceId) {
        for (var each : members.entrySet()) {
            if (instanceId.equals(each.getValue().instanceId())) return each.getKey();
        }
        return null;
    }

    public CurrentTasks standing(String member) {
        return standings.getOrDefault(member, CurrentTasks.NEW);
    }

    TaskRoles target(String member) {
        return targets.getOrDefault(member, TaskRoles.NONE);
    }

    /// Whether the last assignment gave nobody anything.
    boolean isIdle() {
        return targets.values().stream().allMatch(TaskRoles::isEmpty);
    }

    /// Whether no instance of the application is running. Static members that have left temporarily may remain.
    boolean isDeserted() {
        return members.keySet().stream().allMatch(each -> standing(each).epoch() == CurrentTasks.IS_AWAY);
    }

    Presence presence(String member) {
        assert members.containsKey(member) : member;
        return presences.computeIfAbsent(member, _ -> new Presence());
    }

    /// Returns the tasks that other members hold, which this member may have to wait for.
    CurrentTasks.Others others(String member) {
        var others = new CurrentTasks.Others(new HashSet<>(), new HashSet<>());
        String process = members.get(member).processId();
        members.forEach((id, other) -> {
            if (id.equals(member)) return;
            for (TaskRoles each : List.of(standing(id).assigned(), standing(id).revoking())) {
                others.active().addAll(each.active());
                if (other.processId().equals(process)) others.inProcess().addAll(each.all());
            }
        });
        return others;
    }

    /// Whether a member has run the task that reads a partition without a break since `epoch`.
    public boolean hasRun(String member, String topic, int partition, int epoch) {
        String reader = topology().readerOf(topic);
        return reader != null
                && standing(member).since().getOrDefault(new GroupTask(reader, partition), Integer.MAX_VALUE) <= epoch;
    }

    /// Whether members read the topic.
    public boolean reads(String topic) {
        return !isEmpty() && topology().readerOf(topic) != null;
    }

    TopologyLayout layout(Topics topics) {
        if (layout == null) {
            layout = TopologyLayout.of(topology(), topics::partitionCount);
            digest = TopicDigest.of(topology().neededTopics(), topics);
            endpoints = null;
        }
        return layout;
    }

    /// The current metadata hash of the topics that the topology needs.
    long digest(Topics topics) {
        layout(topics);
        return digest;
    }

    public void topicsChanged() {
        layout = null;
    }

    Directory endpoints(Topics topics) {
        TopologyLayout now = layout(topics);
        if (endpoints == null) {
            List<EndpointPartitions> rows = StreamsDescriptions.endpoints(this, now);
            endpoints = new Directory(rows.isEmpty() ? 0 : StreamsDescriptions.digest(rows), rows);
        }
        return endpoints;
    }

    public void checkInvariants() {
        var owners = new HashMap<GroupTask, String>();
        standings.forEach((member, standing) -> {
            for (TaskRoles roles : List.of(standing.assigned(), standing.revoking())) {
                for (GroupTask each : roles.active()) {
                    String other = owners.put(each, member);
                    if (other != null) throw new AssertionError(member + " and " + other + " run " + each);
                }
            }
        });
    }

    @Override
    public String id() {
        return id;
    }

    @Override
    public GroupType type() {
        return GroupType.STREAMS;
    }

    @Override
    public boolean isEmpty() {
        return members.isEmpty();
    }

    @Override
    public String stateText() {
        if (isEmpty()) return ConsumerState.EMPTY.text;
        if (topology == null || head().validatedTopologyEpoch() != topology.epoch()) return NOT_READY;
        if (epoch() > targetEpoch()) return ConsumerState.ASSIGNING.text;
        return members.keySet().stream().allMatch(each -> standing(each).hasReached(targetEpoch()))
                ? ConsumerState.STABLE.text : ConsumerState.RECONCILING.text;
    }

    @Override
    public String protocolType() {
        return GroupType.STREAMS.protocolType;
    }

    @Override
    public Set<String> memberIds() {
        return Collections.unmodifiableSet(members.keySet());
    }

    @Override
    public boolean waitsFor(String memberId) {
        return standing(memberId).phase() == CurrentTasks.Phase.UNREVOKED;
    }

    @Override
    public boolean hasMember(String memberId) {
        return members.containsKey(memberId);
    }

    @Override
    public boolean mayEndSessionEarly(String memberId) {
        return hasMember(memberId) && members.get(memberId).instanceId() == null;
    }

    @Override
    public void endSession(String memberId, long nowMs) {
        presence(memberId).sessionEndMs = nowMs;
    }

    @Override
    public long nextDeadlineMs() {
        long nextMs = Machine.NEVER;
        for (Presence each : presences.values()) nextMs = Math.min(nextMs, each.endMs());
        return nextMs;
    }
}
