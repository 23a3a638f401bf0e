package moldau.state.group.share;

import java.util.ArrayList;
import java.util.List;
import java.util.function.BiFunction;
import moldau.state.group.common.Assignment;
import moldau.state.group.common.GroupRecord;
import moldau.wire.Uuid;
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

/// Converts between a share group's state and its records in `__consumer_offsets`. A null value makes a tombstone.
final class ShareGroupRecords {
    /// The one state that members of share groups have.
    private static final byte STABLE = 0;

    private ShareGroupRecords() {}

    static GroupRecord head(String group, ShareGroupMetadataValue value) {
        return new GroupRecord.Share(new ShareGroupMetadataKey(group), value);
    }

    static GroupRecord nextEpoch(ShareGroup group, long digest) {
        return head(group.id(), new ShareGroupMetadataValue(group.epoch() + 1, digest));
    }

    static GroupRecord targetHead(String group, ShareGroupTargetAssignmentMetadataValue value) {
        return new GroupRecord.Share(new ShareGroupTargetAssignmentMetadataKey(group), value);
    }

    static GroupRecord topics(String group, ShareGroupStatePartitionMetadataValue value) {
        return new GroupRecord.Share(new ShareGroupStatePartitionMetadataKey(group), value);
    }

    static GroupRecord member(String group, String member, ShareGroupMemberMetadataValue value) {
        return new GroupRecord.Share(new ShareGroupMemberMetadataKey(group, member), value);
    }

    /// The records that take a member out.
    static List<GroupRecord> noMember(String group, String member) {
        return List.of(standing(group, member, null), target(group, member, null), member(group, member, null));
    }

    static GroupRecord target(String group, String member, Assignment target) {
        return new GroupRecord.Share(new ShareGroupTargetAssignmentMemberKey(group, member), target == null ? null
                : new ShareGroupTargetAssignmentMemberValue(
                        rows(target, ShareGroupTargetAssignmentMemberValue.TopicPartitions::new)));
    }

    static GroupRecord standing(String group, String member, ShareGroup.Standing now) {
        return new GroupRecord.Share(new ShareGroupCurrentMemberAssignmentKey(group, member), now == null ? null
                : new ShareGroupCurrentMemberAssignmentValue(now.epoch(), now.previousEpoch(), STABLE,
                        rows(now.assignment(), ShareGroupCurrentMemberAssignmentValue.TopicPartitions::new)));
    }

    /// One row for each topic.
    static <T> List<T> rows(Assignment assignment, BiFunction<Uuid, List<Integer>, T> row) {
        var rows = new ArrayList<T>();
        assignment.byTopic().forEach((topic, partitions) -> rows.add(row.apply(topic, List.copyOf(partitions))));
        return rows;
    }

    static Assignment assignment(ShareGroupTargetAssignmentMemberValue value) {
        var all = new Assignment.Growing();
        for (var each : value.topicPartitions()) all.add(each.topicId(), each.partitions());
        return all.build();
    }

    static ShareGroup.Standing standing(ShareGroupCurrentMemberAssignmentValue value) {
        var all = new Assignment.Growing();
        for (var each : value.assignedPartitions()) all.add(each.topicId(), each.partitions());
        return new ShareGroup.Standing(value.memberEpoch(), value.previousMemberEpoch(), all.build());
    }
}
