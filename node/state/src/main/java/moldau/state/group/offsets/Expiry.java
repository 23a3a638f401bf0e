package moldau.state.group.offsets;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.LongStream;
import moldau.base.NotReplayed;
import moldau.state.group.common.Group;
import moldau.state.group.common.GroupLimits;
import moldau.state.group.common.GroupRecord;
import moldau.state.group.common.Groups;
import moldau.state.group.common.Records;
import moldau.state.group.common.Topics;
import moldau.state.group.offsets.Offsets.Partition;
import moldau.state.group.share.ShareGroup;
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
/// - Unless somebody has set the retention, an offset is prolonged: it stays for 90 days, or for as long as its topic
///   keeps records. If the node lacks room for all such offsets, those go that have been idle for longest.
///
/// A group without members and offsets goes too.
public final class Expiry {
    /// An offset that is read has lost at most a tenth of its retention when the last member leaves.
    private static final int RENEWALS_PER_RETENTION = 10;
    private static final long PROLONGED_MS_MIN = TimeUnit.DAYS.toMillis(90);

    private final GroupLimits limits;
    private final Groups groups;
    private final Offsets offsets;
    private final Topics topics;
    @NotReplayed("Each check counts them anew.")
    private long prolongedCount;
    @NotReplayed("Metrics count from the start of a leadership.")
    private long count;

    public Expiry(GroupLimits limits, Groups groups, Offsets offsets, Topics topics) {
        this.limits = limits;
        this.groups = groups;
        this.offsets = offsets;
        this.topics = topics;
    }

    /// Tombstones for all that has expired, and the renewals that are due: about `GroupLimits.RECORDS_MAX` records at
    /// most. The rest is left for the next call.
    ///
    /// @param room for so many prolonged offsets
    public List<GroupRecord> expired(long wallMs, long room) {
        long crowdedMs = limits.prolongsOffsets() ? crowdedMs(wallMs, room) : 0;
        prolongedCount = 0;
        var records = new ArrayList<GroupRecord>();
        for (Group group : groups.all()) {
            if (records.size() >= GroupLimits.RECORDS_MAX) break;
            long before = count;
            expire(group, wallMs, crowdedMs, records);
            if (count == before) continue;
            groups.events().ofGroup(group.id(), MembershipChange.OFFSETS_EXPIRED, "partitions: " + (count - before));
        }
        return records;
    }

    /// How many offsets it has found expired.
    public long count() {
        return count;
    }

    /// How many offsets the last check has prolonged.
    public long prolongedCount() {
        return prolongedCount;
    }

    private void expire(Group group, long wallMs, long crowdedMs, List<GroupRecord> records) {
        boolean allExpired = !offsets.isPending(group.id());
        for (Map.Entry<Partition, CommittedOffset> each : offsets.of(group.id()).entrySet()) {
            if (records.size() >= GroupLimits.RECORDS_MAX) return;
            Partition partition = each.getKey();
            CommittedOffset committed = each.getValue();
            // A record for the same key would cancel the offset that an open transaction has committed.
            if (offsets.isPending(group.id(), partition) || KeptOffsets.awaitsUndelete(partition)) {
                allExpired = false;
            } else if (OffsetUse.mayRead(group, partition.topic())) {
                allExpired = false;
                if (needsRenewal(committed, wallMs)) {
                    records.add(Records.offset(group.id(), partition.topic(), partition.index(),
                            committed.value().withCommitTimestamp(wallMs)));
                }
            } else if (isExpired(group, partition.topic(), committed, wallMs, crowdedMs)) {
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

    private boolean needsRenewal(CommittedOffset committed, long wallMs) {
        return !committed.hasOwnExpiry()
                && wallMs - committed.commitWallMs() > limits.retentionMs() / RENEWALS_PER_RETENTION;
    }

    /// Counts the offset if it is prolonged.
    private boolean isExpired(Group group, String topic, CommittedOffset committed, long wallMs, long crowdedMs) {
        if (committed.hasOwnExpiry()) return wallMs >= committed.expireWallMs();
        long idleMs = OffsetUse.idleMs(group, committed, wallMs);
        if (idleMs < limits.retentionMs()) return false;
        if (idleMs >= crowdedMs || idleMs >= PROLONGED_MS_MIN && idleMs >= topics.retentionMs(topic)) return true;
        prolongedCount++;
        return false;
    }

    /// Returns the time of idleness from which there is no room to prolong an offset.
    private long crowdedMs(long wallMs, long room) {
        if (offsets.count() <= room) return Long.MAX_VALUE;
        var idle = LongStream.builder();
        for (String id : offsets.groups()) {
            Group group = groups.get(id);
            offsets.of(id).forEach((partition, committed) -> {
                long idleMs = OffsetUse.idleMs(group, committed, wallMs);
                if (idleMs < limits.retentionMs() || KeptOffsets.awaitsUndelete(partition)) return;
                if (!OffsetUse.mayRead(group, partition.topic())) idle.add(idleMs);
            });
        }
        long[] idleMs = idle.build().toArray();
        if (idleMs.length <= room) return Long.MAX_VALUE;
        Arrays.sort(idleMs);
        return idleMs[(int) room];
    }
}
