package moldau.state.group.offsets;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import moldau.base.NotReplayed;
import moldau.state.group.classic.ClassicGroup;
import moldau.state.group.common.Group;
import moldau.state.group.common.GroupLimits;
import moldau.state.group.common.GroupRecord;
import moldau.state.group.common.GroupState;
import moldau.state.group.common.Groups;
import moldau.state.group.common.Records;
import moldau.state.group.consumer.ConsumerGroup;
import moldau.state.group.offsets.Offsets.Partition;
import moldau.state.group.share.ShareGroup;
import moldau.state.group.streams.StreamsGroup;
import moldau.wire.observer.MembershipChange;

/// Which offsets and groups have outlived their use (KIP-211).
///
/// - A group with members keeps the offsets of topics it reads, others for the retention after their
///   commit. If it cannot be known what it reads, it keeps all.
/// - A classic group without members keeps each offset for the retention after the last member left, or after a
///   later commit.
/// - No record says when the last member of a consumer group (KIP-848) or streams group left. So an offset that is
///   read and seldom committed is written again now and then, or it would expire during a short restart. That includes
///   those of classic groups, which can change their protocol at any time.
/// - A simple group keeps each for the retention after its commit.
/// - A time demanded by the committer (old clients) goes before the retention.
/// - Open transactions keep what they committed for.
///
/// A group without members and offsets goes too.
public final class Expiry {
    /// An offset that is read has lost at most a tenth of its retention when the last member leaves.
    private static final int RENEWALS_PER_RETENTION = 10;

    private final GroupLimits limits;
    private final Groups groups;
    private final Offsets offsets;
    @NotReplayed("Metrics count from the start of a leadership.")
    private long count;

    public Expiry(GroupLimits limits, Groups groups, Offsets offsets) {
        this.limits = limits;
        this.groups = groups;
        this.offsets = offsets;
    }

    /// Tombstones for all that has expired, and the renewals that are due: about `GroupLimits.RECORDS_MAX` records at
    /// most. The rest is left for the next call.
    public List<GroupRecord> expired(long wallMs) {
        var records = new ArrayList<GroupRecord>();
        for (Group group : groups.all()) {
            if (records.size() >= GroupLimits.RECORDS_MAX) break;
            long before = count;
            expire(group, wallMs, records);
            if (count == before) continue;
            groups.events().ofGroup(group.id(), MembershipChange.OFFSETS_EXPIRED, "partitions: " + (count - before));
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
            Partition partition = each.getKey();
            CommittedOffset committed = each.getValue();
            // A record for the same key would cancel the offset that an open transaction has committed.
            if (offsets.isPending(group.id(), partition) || KeptOffsets.isKept(partition)) {
                allExpired = false;
            } else if (isRead(group, partition.topic())) {
                allExpired = false;
                if (needsRenewal(committed, wallMs)) {
                    records.add(Records.offset(group.id(), partition.topic(), partition.index(),
                            committed.value().withCommitTimestamp(wallMs)));
                }
            } else if (isExpired(group, committed, wallMs)) {
                records.add(Deletions.tombstone(group.id(), partition));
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

    /// Whether a member reads the topic, or may do so.
    private static boolean isRead(Group group, String topic) {
        return switch (group) {
            case ClassicGroup classic -> !isSimple(classic) && !classic.isEmpty() && !isUnread(classic, topic);
            case ConsumerGroup consumer -> consumer.subscribedTopics().contains(topic);
            case StreamsGroup streams -> streams.reads(topic);
            case ShareGroup _ -> !group.isEmpty();
            default -> throw new AssertionError(group.type());
        };
    }

    private boolean needsRenewal(CommittedOffset committed, long wallMs) {
        return !committed.hasOwnExpiry()
                && wallMs - committed.commitWallMs() > limits.retentionMs() / RENEWALS_PER_RETENTION;
    }

    private boolean isExpired(Group group, CommittedOffset committed, long wallMs) {
        if (committed.hasOwnExpiry()) return wallMs >= committed.expireWallMs();
        long sinceWallMs = committed.commitWallMs();
        if (group instanceof ClassicGroup classic && !isSimple(classic) && classic.isEmpty()) {
            sinceWallMs = Math.max(sinceWallMs, classic.stateSinceWallMs());
        }
        return wallMs - sinceWallMs >= limits.retentionMs();
    }

    private static boolean isSimple(ClassicGroup group) {
        return group.protocolType().isEmpty();
    }

    private static boolean isUnread(ClassicGroup group, String topic) {
        return group.is(GroupState.STABLE)
                && group.isConsumer()
                && group.knowsSubscriptions()
                && !group.isSubscribed(topic);
    }
}
