package moldau.state.group;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import moldau.state.group.common.Group;
import moldau.state.group.common.GroupEvents;
import moldau.state.group.common.GroupRecord;
import moldau.state.group.common.Groups;
import moldau.state.group.common.MemberConnections;
import moldau.state.group.offsets.Offsets;
import moldau.state.group.offsets.TopicOffsets;
import moldau.wire.message.DescribeClusterResponse;
import moldau.wire.record.ShareGroupTargetAssignmentMetadataValue;
import moldau.wire.record.StreamsGroupTargetAssignmentMetadataValue;

/// What a leading coordinator shows to those who only observe it. It copies a group's offsets again only after they
/// have changed, so that groups at rest cost next to nothing.
public final class GroupObservations {

    private final Groups groups;
    private final Offsets offsets;
    private final MemberConnections connections;
    private final Map<String, Copy> copies = new HashMap<>();

    private static final class Copy {
        final Object membership = new Object();
        /// Null after a change.
        List<TopicOffsets> offsets;
    }

    GroupObservations(Groups groups, Offsets offsets, MemberConnections connections) {
        this.groups = groups;
        this.offsets = offsets;
        this.connections = connections;
    }

    public void listener(GroupEvents.Listener listener) {
        groups.events().listener(listener);
    }

    /// Takes note of a record that the leader is about to apply.
    void applying(GroupRecord record) {
        switch (record) {
            case GroupRecord.Offset(var key, var value) -> {
                offsetsChanged(key.group());
                if (value == null) copies.remove(key.group());
                long beforeMs = value == null ? -1 : offsets.commitWallMs(key);
                if (beforeMs >= 0) groups.events().committed(key.group(), value.commitTimestamp() - beforeMs);
            }
            case GroupRecord.Classic it -> copies.remove(it.key().group());
            case GroupRecord.Consumer it -> {
                copies.remove(it.group());
                if (it instanceof GroupRecord.Consumer.TargetEpoch(_, var value) && value != null) {
                    assigned(it.group(), value.assignmentEpoch());
                }
            }
            case GroupRecord.Share it -> {
                copies.remove(it.group());
                if (it.value() instanceof ShareGroupTargetAssignmentMetadataValue value) {
                    assigned(it.group(), value.assignmentEpoch());
                }
            }
            case GroupRecord.Streams it -> {
                copies.remove(it.group());
                if (it.value() instanceof StreamsGroupTargetAssignmentMetadataValue value) {
                    assigned(it.group(), value.assignmentEpoch());
                }
            }
        }
    }

    private void assigned(String id, int epoch) {
        if (groups.get(id) instanceof Group it) groups.events().rebalanced(id, "epoch", epoch, it.memberIds().size());
    }

    void offsetsChanged(String id) {
        if (groups.get(id) == null) copies.remove(id);
        else if (copies.get(id) instanceof Copy copy) copy.offsets = null;
    }

    public List<GroupSnapshot> snapshots() {
        var all = new ArrayList<GroupSnapshot>(groups.all().size());
        for (Group each : groups.all()) {
            Copy copy = copies.computeIfAbsent(each.id(), _ -> new Copy());
            if (copy.offsets == null) copy.offsets = offsets.copy(each.id());
            all.add(new GroupSnapshot(
                    Descriptions.listing(each), each.memberIds().size(), copy.membership, copy.offsets));
        }
        return all;
    }

    /// Describes when the members of a group were last heard, and when its offsets were committed.
    public DescribeClusterResponse.GroupActivity activity(String id, long nowMs, long wallMs) {
        var activity = DescribeClusterResponse.GroupActivity.DEFAULT.withIsCoordinator(true);
        if (!(groups.get(id) instanceof Group group)) return activity;
        return activity.withCommits(offsets.ages(id, wallMs)).withMembers(
                group.memberIds().stream().map(each -> connections.describe(group, each, nowMs)).toList());
    }
}
