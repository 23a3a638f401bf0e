package moldau.state.group.share;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import moldau.base.NotReplayed;
import moldau.state.Machine;
import moldau.state.group.common.Assignment;
import moldau.state.group.common.Group;
import moldau.state.group.common.GroupRecord;
import moldau.state.group.common.GroupState;
import moldau.state.group.common.GroupType;
import moldau.wire.record.ShareGroupCurrentMemberAssignmentKey;
import moldau.wire.record.ShareGroupCurrentMemberAssignmentValue;
import moldau.wire.record.ShareGroupMemberMetadataKey;
import moldau.wire.record.ShareGroupMemberMetadataValue;
import moldau.wire.record.ShareGroupMetadataKey;
import moldau.wire.record.ShareGroupMetadataValue;
import moldau.wire.record.ShareGroupStatePartitionMetadataKey;
import moldau.wire.record.ShareGroupStatePartitionMetadataValue;
import moldau.wire.record.ShareGroupTargetAssignmentMemberKey;
import moldau.wire.record.ShareGroupTargetAssignmentMemberValue;
import moldau.wire.record.ShareGroupTargetAssignmentMetadataKey;
import moldau.wire.record.ShareGroupTargetAssignmentMetadataValue;

/// A share group (KIP-932) as its records have it. Partitions are not owned, so nothing is ever revoked: a member
/// goes straight to its target.
public final class ShareGroup implements Group {
    /// The epoch of a group that no member has joined yet.
    private static final int FIRST_EPOCH = 1;

    private final String id;
    private final SortedMap<String, ShareGroupMemberMetadataValue> members = new TreeMap<>();
    private final Map<String, Standing> standings = new TreeMap<>();
    private final Map<String, Assignment> targets = new TreeMap<>();
    private ShareGroupMetadataValue head;
    private ShareGroupTargetAssignmentMetadataValue targetHead;
    private SharedTopics topics;

    @NotReplayed("Each member gets a new session from a new leader.")
    private final Map<String, Long> sessionEndsMs = new HashMap<>();
    @NotReplayed("A new leader checks each group once.")
    private boolean isChecked;
    @NotReplayed("Timers start again with each leader.")
    private long stateRequestsDeadlineMs = Long.MIN_VALUE;

    /// A member's current epoch and assignment.
    record Standing(int epoch, int previousEpoch, Assignment assignment) {
        static final Standing NEW = new Standing(0, -1, Assignment.NONE);
    }

    public ShareGroup(String id) {
        this.id = id;
    }

    public void apply(GroupRecord.Share record) {
        isChecked = false;
        switch (record.key()) {
            case ShareGroupMetadataKey _ -> head = (ShareGroupMetadataValue) record.value();
            case ShareGroupTargetAssignmentMetadataKey _ ->
                    targetHead = (ShareGroupTargetAssignmentMetadataValue) record.value();
            case ShareGroupStatePartitionMetadataKey _ -> topics =
                    record.value() instanceof ShareGroupStatePartitionMetadataValue it ? SharedTopics.of(it) : null;
            case ShareGroupMemberMetadataKey key -> {
                members.compute(key.memberId(), (_, _) -> (ShareGroupMemberMetadataValue) record.value());
                if (record.value() == null) sessionEndsMs.remove(key.memberId());
            }
            case ShareGroupTargetAssignmentMemberKey key -> targets.compute(key.memberId(), (_, _) ->
                    record.value() instanceof ShareGroupTargetAssignmentMemberValue it
                            ? ShareGroupRecords.assignment(it) : null);
            case ShareGroupCurrentMemberAssignmentKey key -> standings.compute(key.memberId(), (_, _) ->
                    record.value() instanceof ShareGroupCurrentMemberAssignmentValue it
                            ? ShareGroupRecords.standing(it) : null);
            default -> throw new AssertionError(record.key());
        }
    }

    /// Whether every record of the group has been deleted by a tombstone.
    public boolean isGone() {
        return head == null && targetHead == null && topics == null
                && members.isEmpty() && standings.isEmpty() && targets.isEmpty();
    }

    /// In the order that Kafka's coordinator can replay.
    @Override
    public List<GroupRecord> tombstones() {
        var all = new ArrayList<GroupRecord>();
        for (String each : standings.keySet()) all.add(ShareGroupRecords.standing(id, each, null));
        for (String each : targets.keySet()) all.add(ShareGroupRecords.target(id, each, null));
        all.add(ShareGroupRecords.targetHead(id, null));
        for (String each : members.keySet()) all.add(ShareGroupRecords.member(id, each, null));
        all.add(ShareGroupRecords.topics(id, null));
        all.add(ShareGroupRecords.head(id, null));
        return all;
    }

    int epoch() {
        return head == null ? FIRST_EPOCH : head.epoch();
    }

    /// The metadata hash of the subscribed topics at the start of the group epoch.
    long digest() {
        return head == null ? 0 : head.metadataHash();
    }

    int targetEpoch() {
        return targetHead == null ? FIRST_EPOCH : targetHead.assignmentEpoch();
    }

    long targetWallMs() {
        return targetHead == null ? 0 : targetHead.assignmentTimestamp();
    }

    SortedMap<String, ShareGroupMemberMetadataValue> members() {
        return Collections.unmodifiableSortedMap(members);
    }

    Standing standing(String member) {
        return standings.getOrDefault(member, Standing.NEW);
    }

    Map<String, Assignment> targets() {
        return Collections.unmodifiableMap(targets);
    }

    public SharedTopics topics() {
        return topics == null ? SharedTopics.NONE : topics;
    }

    SortedSet<String> subscribedTopics() {
        var names = new TreeSet<String>();
        for (ShareGroupMemberMetadataValue each : members.values()) names.addAll(each.subscribedTopicNames());
        return names;
    }

    /// Whether the group was found up to date, and neither it nor its topics have changed since.
    boolean isChecked() {
        return isChecked;
    }

    public void checked(boolean is) {
        isChecked = is;
    }

    /// Whether requests to share coordinators are in flight for this group, and have not timed out.
    boolean awaitsStateRequests(long nowMs) {
        return nowMs < stateRequestsDeadlineMs;
    }

    void awaitStateRequests(long untilMs) {
        stateRequestsDeadlineMs = untilMs;
    }

    void keep(String member, long untilMs) {
        sessionEndsMs.put(member, untilMs);
    }

    List<String> silentMembers(long nowMs) {
        return members.keySet().stream()
                .filter(member -> sessionEndsMs.getOrDefault(member, Machine.NEVER) <= nowMs)
                .toList();
    }

    @Override
    public String id() {
        return id;
    }

    @Override
    public GroupType type() {
        return GroupType.SHARE;
    }

    @Override
    public boolean isEmpty() {
        return members.isEmpty();
    }

    @Override
    public String stateText() {
        return isEmpty() ? GroupState.EMPTY.text : GroupState.STABLE.text;
    }

    @Override
    public String protocolType() {
        return GroupType.SHARE.protocolType;
    }

    @Override
    public Set<String> memberIds() {
        return Collections.unmodifiableSet(members.keySet());
    }

    @Override
    public boolean waitsFor(String memberId) {
        return false;
    }

    @Override
    public boolean hasMember(String memberId) {
        return members.containsKey(memberId);
    }

    @Override
    public boolean mayEndSessionEarly(String memberId) {
        return hasMember(memberId);
    }

    @Override
    public void endSession(String memberId, long nowMs) {
        keep(memberId, nowMs);
    }

    @Override
    public long nextDeadlineMs() {
        long nextMs = Machine.NEVER;
        for (long each : sessionEndsMs.values()) nextMs = Math.min(nextMs, each);
        return nextMs;
    }
}
