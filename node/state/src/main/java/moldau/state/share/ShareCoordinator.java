package moldau.state.share;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.IntSupplier;
import moldau.base.NotReplayed;
import moldau.state.Decision;
import moldau.state.Machine;
import moldau.state.UnreadOffsets;
import moldau.state.share.ShareStateRecord.Snapshot;
import moldau.state.share.ShareStateRecord.Tombstone;
import moldau.state.share.ShareStateRecord.Update;
import moldau.wire.Errors;
import moldau.wire.Uuid;

/// Stores the state of the share partitions that map to one partition of `__share_group_state`.
///
/// That log is not compacted. Each share partition has a snapshot followed by updates. New snapshots replace them
/// periodically, so that the records before [#neededFrom] can be deleted.
public final class ShareCoordinator implements Machine<ShareStateRecord> {
    /// The most that a state takes in a record or a message, whatever the topic would allow.
    public static final int STATE_BYTES_MAX = 1_000_000;

    /// The size of a record and its batch header, without the group id and the state.
    private static final int OVERHEAD_BYTES = 256;
    /// The part of a state record that a leader's bitmap may fill. The rest is for the records that it has delivered by
    /// then.
    private static final int BITMAP_PERCENT = 75;
    /// The most records per step of the periodic sweep, so that they fit into one batch. The next step follows at once.
    private static final int SWEPT_RECORDS_MAX = 500;
    /// The leader epoch of a share partition that no leader has read yet.
    private static final int UNREAD = -1;

    private final Pace pace;
    private final PartitionCounts partitions;
    private final IntSupplier batchBytesMax;
    private final Map<SharePartitionKey, Kept> kept = new TreeMap<>();
    @NotReplayed("The log may have been cut up to its end.")
    private long end;
    /// The log's end at the last sweep: snapshots before it are old.
    @NotReplayed("It only decides when snapshots are renewed.")
    private long sweptEnd;
    /// The offset after the last record that made an earlier record obsolete.
    @NotReplayed("It only decides when snapshots are renewed.")
    private long changedEnd;
    @NotReplayed("Timers start again with each leader.")
    private long sweepMs = NEVER;
    @NotReplayed("Each leader reads its own clock.")
    private long wallAheadMs;
    @NotReplayed("It includes the spare room of arrays.")
    private long heapBytes;

    /// @param updatesPerSnapshot `share.coordinator.snapshot.update.records.per.snapshot`
    /// @param sweepMs `share.coordinator.cold.partition.snapshot.interval.ms`
    public record Pace(int updatesPerSnapshot, int sweepMs) {}

    /// The cluster's topics.
    @FunctionalInterface
    public interface PartitionCounts {
        /// @return 0 if there is no such topic
        int of(Uuid topicId);
    }

    /// @param now the snapshot with its `updates` folded in
    /// @param offset of the snapshot
    /// @param updatedBatches how many batches those updates have
    private record Kept(Snapshot now, long offset, int updates, int updatedBatches) {}

    /// @param batchBytesMax the largest batch that the log takes
    public ShareCoordinator(Pace pace, PartitionCounts partitions, IntSupplier batchBytesMax) {
        this.batchBytesMax = batchBytesMax;
        this.pace = pace;
        this.partitions = partitions;
    }

    /// Records the difference between the wall clock and the monotonic clock.
    public void calendar(long nowMs, long wallMs) {
        wallAheadMs = wallMs - nowMs;
    }

    /// Adds the offset of each queue's first unfinished job. One that has not begun may want all.
    public void addUnread(UnreadOffsets to) {
        kept.forEach((key, known) -> {
            if (!to.wants(key.topicId())) return;
            to.add(key.topicId(), key.partition(), Math.max(0, known.now.progress().start()), key.group());
        });
    }

    public Decision<ShareStateRecord, ShareStateResult> ask(ShareStateRequest question, long nowMs) {
        SharePartitionKey key = question.key();
        if (key.group().isEmpty() || key.partition() < 0) {
            return refuse(Errors.INVALID_REQUEST,
                    "A share partition needs a group id and a non-negative partition number.");
        }
        if (!(question instanceof ShareStateRequest.Delete) && key.partition() >= partitions.of(key.topicId())) {
            return refuse(Errors.UNKNOWN_TOPIC_OR_PARTITION, null);
        }
        Kept known = kept.get(key);
        long wallMs = nowMs + wallAheadMs;
        return switch (question) {
            case ShareStateRequest.Initialize it -> initialize(it, known, wallMs);
            case ShareStateRequest.Summarize _ ->
                    Decision.answer(known == null ? ShareStateResult.DONE : responseOf(known.now));
            case ShareStateRequest.Delete _ ->
                    Decision.of(known == null ? List.of() : List.of(new Tombstone(key)), ShareStateResult.DONE);
            case ShareStateRequest.Read it -> read(it, known, wallMs);
            case ShareStateRequest.Write it -> write(it, known, wallMs);
        };
    }

    private Decision<ShareStateRecord, ShareStateResult> initialize(
            ShareStateRequest.Initialize asked, Kept known, long wall) {
        if (asked.stateEpoch() < 0 || asked.start() < ShareProgress.UNKNOWN) {
            return refuse(Errors.INVALID_REQUEST, "Neither a state epoch nor a start offset can be negative.");
        }
        Snapshot before = known == null ? null : known.now;
        if (before != null && asked.stateEpoch() < before.stateEpoch()) return refuse(Errors.FENCED_STATE_EPOCH, null);
        // A retried initialization must not erase the start offset that the group has chosen since.
        if (before != null && asked.stateEpoch() == before.stateEpoch() && asked.start() == ShareProgress.UNKNOWN) {
            return Decision.answer(ShareStateResult.DONE);
        }
        return Decision.of(List.of(new Snapshot(asked.key(), before == null ? 0 : before.snapshotEpoch() + 1,
                asked.stateEpoch(), before == null ? UNREAD : before.leaderEpoch(),
                asked.progress().stored(stateBytesMax(asked.key())), ShareProgress.UNKNOWN, wall, wall)),
                ShareStateResult.DONE);
    }

    private Decision<ShareStateRecord, ShareStateResult> read(ShareStateRequest.Read asked, Kept known, long wallMs) {
        ShareStateResult refusal = checkLeader(known, asked.leaderEpoch());
        if (refusal != null) return Decision.answer(refusal);
        if (takesOver(asked, known.now)) {
            ShareProgress kept = known.now.progress().before(asked.lostFrom());
            Snapshot cut = successor(known.now, asked.leaderEpoch(), kept, asked.leaderEpoch(), wallMs);
            return Decision.of(List.of(cut), responseOf(cut));
        }
        if (asked.leaderEpoch() == known.now.leaderEpoch()) return Decision.answer(responseOf(known.now));
        ShareProgress stored = known.now.progress();
        var same = new ShareProgress(stored.start(), stored.finished(), List.of());
        return Decision.of(List.of(change(known, asked.leaderEpoch(), same, wallMs)), responseOf(known.now));
    }

    /// Whether the reader's epoch becomes the [ShareStateResult#progressEpoch].
    private static boolean takesOver(ShareStateRequest.Read asked, Snapshot now) {
        // A request that is repeated or late must not take back what this leader has written since.
        if (asked.lostFrom() < 0 || now.progressEpoch() >= asked.leaderEpoch()) return false;
        // Progress without an epoch is never taken back, because a group may have set its start behind the log's end.
        return now.progressEpoch() >= 0 || now.progress().end() <= asked.lostFrom();
    }

    private Decision<ShareStateRecord, ShareStateResult> write(ShareStateRequest.Write asked, Kept known, long wallMs) {
        ShareStateResult refusal = checkLeader(known, asked.leaderEpoch());
        if (refusal != null) return Decision.answer(refusal);
        if (asked.stateEpoch() < 0) return refuse(Errors.INVALID_REQUEST, "A state epoch cannot be negative.");
        // A recreated group restarts its epochs. A leader that has not read the new state would write that of the old
        // group.
        boolean hasRead = asked.leaderEpoch() <= known.now.leaderEpoch();
        if (!hasRead || asked.stateEpoch() < known.now.stateEpoch()) return refuse(Errors.FENCED_STATE_EPOCH, null);
        return Decision.of(List.of(change(known, asked.leaderEpoch(), asked.change(), wallMs)),
                ShareStateResult.DONE.withRoomBytes(roomBytes(asked.key())));
    }

    /// @return null if that leader may go on
    private static ShareStateResult checkLeader(Kept known, int leaderEpoch) {
        if (leaderEpoch < 0) {
            return ShareStateResult.refusal(Errors.INVALID_REQUEST, "A leader epoch cannot be negative.");
        }
        if (known == null) {
            return ShareStateResult.refusal(Errors.INVALID_REQUEST,
                    "The share partition is not initialized: a member has to subscribe to its topic first.");
        }
        return leaderEpoch < known.now.leaderEpoch() ? ShareStateResult.refusal(Errors.FENCED_LEADER_EPOCH, null)
                : null;
    }

    private ShareStateRecord change(Kept known, int leaderEpoch, ShareProgress change, long wallMs) {
        Snapshot now = known.now;
        int batches = change.batches().size();
        boolean isUpdate = known.updates < pace.updatesPerSnapshot()
                && known.updatedBatches + batches <= ShareProgress.BATCHES_STORED_MAX
                && change.storedBytes() <= stateBytesMax(now.key());
        return isUpdate ? new Update(now.key(), now.snapshotEpoch(), leaderEpoch, change)
                : successor(now, leaderEpoch, now.progress().with(change), progressEpoch(now, leaderEpoch, change),
                        wallMs);
    }

    /// The epoch of a write proves nothing by itself. Apache Kafka's leader keeps the epoch in which it has read the
    /// state, also when a reassignment raises that of its partition and of the records that follow.
    private static int progressEpoch(Snapshot before, int leaderEpoch, ShareProgress change) {
        boolean holds = leaderEpoch == before.progressEpoch() || !before.progress().isChangedBy(change);
        return holds ? before.progressEpoch() : ShareProgress.UNKNOWN;
    }

    private Snapshot successor(Snapshot of, int leaderEpoch, ShareProgress progress, int progressEpoch, long wallMs) {
        return new Snapshot(of.key(), of.snapshotEpoch() + 1, of.stateEpoch(), leaderEpoch,
                progress.stored(stateBytesMax(of.key())), progressEpoch, of.createdWallMs(), wallMs);
    }

    private int stateBytesMax(SharePartitionKey key) {
        return Math.clamp(batchBytesMax.getAsInt() - overheadBytes(key), 0, STATE_BYTES_MAX);
    }

    /// A character takes at most three bytes in UTF-8.
    private static int overheadBytes(SharePartitionKey key) {
        return OVERHEAD_BYTES + 3 * key.group().length();
    }

    private int roomBytes(SharePartitionKey key) {
        return Math.max(1, stateBytesMax(key) * BITMAP_PERCENT / 100);
    }

    private ShareStateResult responseOf(Snapshot now) {
        return new ShareStateResult(Errors.NONE, null, now.stateEpoch(), Math.max(0, now.leaderEpoch()), now.progress(),
                roomBytes(now.key())).withProgressEpoch(now.progressEpoch());
    }

    /// About how much memory the batches and bitmaps of all share partitions take.
    public long heapBytes() {
        return heapBytes;
    }

    private static Decision<ShareStateRecord, ShareStateResult> refuse(short error, String why) {
        return Decision.answer(ShareStateResult.refusal(error, why));
    }

    /// The first offset of the log that a replay needs.
    public long neededFrom() {
        long needed = end;
        for (Kept each : kept.values()) needed = Math.min(needed, each.offset);
        return needed;
    }

    @Override
    public void apply(ShareStateRecord record, long offset) {
        end = offset + 1;
        Kept known = kept.get(record.key());
        switch (record) {
            case Snapshot it -> {
                Snapshot now = folded(it, it.leaderEpoch(), ShareProgress.NONE);
                kept.put(it.key(), new Kept(now, offset, 0, 0));
                if (known != null && !known.now.progress().equals(now.progress())) changedEnd = end;
            }
            case Update it -> {
                // The log may start with updates whose snapshot was deleted. A later snapshot includes them.
                if (known == null) return;
                kept.put(it.key(), new Kept(folded(known.now, it.leaderEpoch(), it.change()), known.offset,
                        known.updates + 1, known.updatedBatches + it.change().batches().size()));
                changedEnd = end;
            }
            case Tombstone it -> {
                kept.remove(it.key());
                changedEnd = end;
            }
        }
        heapBytes += heapBytes(kept.get(record.key())) - heapBytes(known);
    }

    private static long heapBytes(Kept of) {
        return of == null ? 0 : of.now.progress().heapBytes();
    }

    private static Snapshot folded(Snapshot into, int leaderEpoch, ShareProgress change) {
        return new Snapshot(into.key(), into.snapshotEpoch(), into.stateEpoch(),
                Math.max(into.leaderEpoch(), leaderEpoch), into.progress().with(change),
                progressEpoch(into, leaderEpoch, change), into.createdWallMs(), into.writtenWallMs());
    }

    @Override
    public void activate(long nowMs) {
        sweptEnd = end;
        sweepMs = nowMs + pace.sweepMs();
    }

    /// Forgets deleted topics, and renews the old snapshots that keep useless records in the log.
    @Override
    public Decision<ShareStateRecord, ?> tick(long nowMs) {
        if (nowMs < sweepMs) return Decision.none();
        sweepMs = nowMs + pace.sweepMs();
        long oldBefore = Math.min(sweptEnd, changedEnd);
        sweptEnd = end;
        return sweep(oldBefore, nowMs + wallAheadMs);
    }

    private Decision<ShareStateRecord, Void> sweep(long oldBefore, long wallMs) {
        var records = new ArrayList<ShareStateRecord>();
        long bytes = 0;
        for (Kept each : kept.values()) {
            Snapshot now = each.now;
            boolean isDeleted = partitions.of(now.key().topicId()) == 0;
            if (!isDeleted && each.offset >= oldBefore) continue;
            Snapshot renewed = isDeleted ? null
                    : successor(now, now.leaderEpoch(), now.progress(), now.progressEpoch(), wallMs);
            bytes += overheadBytes(now.key()) + (isDeleted ? 0 : renewed.progress().storedBytes());
            boolean fits = records.size() < SWEPT_RECORDS_MAX
                    && bytes <= Math.min(STATE_BYTES_MAX, batchBytesMax.getAsInt());
            if (!fits && !records.isEmpty()) return Decision.first(records, () -> sweep(oldBefore, wallMs));
            records.add(isDeleted ? new Tombstone(now.key()) : renewed);
        }
        return Decision.later(records);
    }

    @Override
    public long nextDeadlineMs() {
        return sweepMs;
    }
}
