package moldau.state.group.offsets;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import moldau.state.group.classic.ClassicGroup;
import moldau.state.group.common.Group;
import moldau.state.group.common.GroupLimits;
import moldau.state.group.common.GroupRecord;
import moldau.state.group.common.GroupState;
import moldau.state.group.common.Groups;
import moldau.state.group.consumer.ConsumerGroup;
import moldau.state.group.offsets.Offsets.Partition;
import moldau.state.group.share.ShareGroup;
import moldau.state.group.streams.StreamsGroup;

/// Which offsets and groups have outlived their use (KIP-211).
///
/// - A group with members keeps the offsets of topics it reads, others for the retention after their
///   commit. If it cannot be known what it reads, it keeps all.
/// - A group without members keeps its offsets for the retention after the last member left.
/// - A consumer group (KIP-848) or streams group keeps the offsets of topics it reads, others for the
///   retention after their commit.
/// - A simple group keeps each for the retention after its commit.
/// - A time demanded by the committer (old clients) goes before the retention.
/// - Open transactions keep what they committed for.
///
/// A group without members and offsets goes too.
public final class Expiry {
    private final GroupLimits limits;
    private final Groups groups;
    private final Offsets offsets;
    private long count;

    public Expiry(GroupLimits limits, Groups groups, Offsets offsets) {
        this.limits = limits;
        this.groups = groups;
        this.offsets = offsets;
    }

    /// Tombstones for all that has expired, about `GroupLimits.RECORDS_MAX` at most. The rest is left for the next call.
    public List<GroupRecord> expired(long wallMs) {
        var records = new ArrayList<GroupRecord>();
        for (Group group : groups.all()) {
            if (records.size() >= GroupLimits.RECORDS_MAX) break;
            expire(group, wallMs, records);
        }
        return records;
    }

    /// How many offsets it has found expired.
    public long count() {
        return count;
    }

    private void expire(Group group, long wallMs, List<GroupRecord> records) {
        boolean allExpired = !offsets.isPending(group.id());
        for (Map.Entry<Partition, CommittedOffset> each : offsets.of(group.id()).entrySet()) {
            if (records.size() >= GroupLimits.RECORDS_MAX) return;
            if (isExpired(group, each.getKey(), each.getValue(), wallMs)) {
                records.add(Deletions.tombstone(group.id(), each.getKey()));
                count++;
            } else {
                allExpired = false;
            }
        }
        // Share groups stay until they are deleted.
        if (allExpired && group.isEmpty() && !(group instanceof ShareGroup)) {
            records.addAll(group.tombstones());
        }
    }

    private boolean isExpired(
            Group group, Partition partition, CommittedOffset committed, long wallMs) {
        if (offsets.isPending(group.id(), partition) || KeptOffsets.isKept(partition)) return false;
        long sinceWallMs = committed.commitWallMs();
        switch (group) {
            case ClassicGroup classic -> {
                boolean simple = classic.protocolType().isEmpty();
                if (!simple && classic.isEmpty()) {
                    if (classic.stateSinceWallMs() >= 0) sinceWallMs = classic.stateSinceWallMs();
                } else if (!simple && !isUnread(classic, partition.topic())) {
                    return false;
                }
            }
            case ConsumerGroup consumer -> {
                if (consumer.subscribedTopics().contains(partition.topic())) return false;
            }
            case StreamsGroup streams -> {
                if (streams.reads(partition.topic())) return false;
            }
            case ShareGroup _ -> {
                if (!group.isEmpty()) return false;
            }
            default -> throw new AssertionError(group.type());
        }
        return committed.expireWallMs() >= 0
                ? wallMs >= committed.expireWallMs()
                : wallMs - sinceWallMs >= limits.retentionMs();
    }

    private static boolean isUnread(ClassicGroup group, String topic) {
        return group.is(GroupState.STABLE)
                && group.isConsumer()
                && group.knowsSubscriptions()
                && !group.isSubscribed(topic);
    }
}
