package moldau.state.group;

import moldau.base.NotReplayed;
import moldau.state.group.classic.ClassicGroup;
import moldau.state.group.common.GroupRecord;
import moldau.state.group.common.GroupRecords;
import moldau.state.group.common.Groups;
import moldau.state.group.consumer.ConsumerGroup;
import moldau.state.group.share.ShareGroup;
import moldau.state.group.streams.StreamsGroup;

/// Applies the records of the log to the groups. A record of another protocol replaces the group that had the id.
///
/// A group exists because a record says so: its own, or an offset committed for it. Offsets alone
/// make what Kafka calls a simple group: classic, empty, without a protocol type.
final class GroupReplay {
    private final Groups groups;
    /// The group of the previous record if that was a tombstone of a consumer group, or null. A downgrade is one batch
    /// of such tombstones followed by the record of the classic group.
    @NotReplayed("It matters only within one batch.")
    private String endedConsumerGroup;
    /// Compaction can leave a later record of the classic group behind the tombstones, which only its offset shows.
    @NotReplayed("It matters only within one batch.")
    private long endedOffset;

    GroupReplay(Groups groups) {
        this.groups = groups;
    }

    void apply(GroupRecord.Classic record, long offset) {
        String id = record.key().group();
        boolean isDowngrade = id.equals(endedConsumerGroup) && offset == endedOffset + 1;
        endedConsumerGroup = null;
        if (record.value() == null) {
            if (groups.get(id, ClassicGroup.class) != null) groups.remove(id);
            return;
        }
        ClassicGroup group = groups.get(id, ClassicGroup.class);
        if (group == null) {
            group = new ClassicGroup(id);
            groups.put(group);
        }
        group.apply(record.value());
        group.justDowngraded(isDowngrade);
    }

    /// Applies a consumer group record. It replaces a simple group, which exists only through its committed offsets.
    void apply(GroupRecord.Consumer record, long offset) {
        endedOffset = offset;
        endedConsumerGroup = GroupRecords.isTombstone(record) ? record.group() : null;
        ConsumerGroup group = groups.get(record.group(), ConsumerGroup.class);
        if (group == null) {
            if (GroupRecords.isTombstone(record)
                    || groups.get(record.group()) instanceof ClassicGroup it && it.isLogged()) {
                return;
            }
            group = new ConsumerGroup(record.group());
            groups.put(group);
        }
        group.apply(record);
        if (group.isGone()) groups.remove(record.group());
    }

    void apply(GroupRecord.Share record) {
        if (groups.get(record.group()) instanceof ShareGroup group) {
            group.apply(record);
            if (group.isGone()) groups.remove(group.id());
        } else if (record.value() != null) {
            var group = new ShareGroup(record.group());
            group.apply(record);
            groups.put(group);
        }
    }

    void apply(GroupRecord.Streams record) {
        if (groups.get(record.group()) instanceof StreamsGroup group) {
            group.apply(record);
            if (group.isGone()) groups.remove(group.id());
        } else if (record.value() != null) {
            var group = new StreamsGroup(record.group());
            group.apply(record);
            groups.put(group);
        }
    }

    /// An offset was committed for a group: it exists from now on.
    void ensure(String id) {
        if (groups.get(id) == null) groups.put(new ClassicGroup(id));
    }

    /// Called when a group's last offset is removed. Removes an empty classic group that has no record of its own.
    void offsetsGone(String id) {
        ClassicGroup group = groups.get(id, ClassicGroup.class);
        if (group != null && group.isEmpty() && !group.isLogged()) groups.remove(id);
    }
}
