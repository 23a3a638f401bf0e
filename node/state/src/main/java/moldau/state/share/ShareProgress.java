package moldau.state.share;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/// The delivery state of a share partition or, in a write, the change to it.
///
/// @param start all records before it are finished; [#UNKNOWN] until the group has started, and in a write that does
///     not change it
/// @param finished how many records from `start` on are finished too; [#UNKNOWN] if the writer did not say
/// @param batches the states of records from `start` on; a record that is not listed is available
/// @param bitmap further finished records, of which there can be too many for `batches` after a delayed record. It must
///     not be modified. Apache Kafka ignores it, and redelivers the records that only it lists
public record ShareProgress(long start, int finished, List<StateBatch> batches, OffsetSet bitmap) {
    public static final int UNKNOWN = -1;
    private static final OffsetSet NO_BITMAP = new OffsetSet();
    public static final ShareProgress NONE = startingAt(UNKNOWN);

    /// Beyond this many batches, finished records move to the bitmap, which drops their final state and delivery count.
    static final int BATCHES_APART_MAX = 100;
    /// The most batches in a snapshot, and in the updates behind it. Twice as many still fit into the one record that
    /// a share coordinator without bitmaps makes of both.
    static final int BATCHES_STORED_MAX = 20_000;
    static final int BATCH_BYTES = 20;
    /// The tagged field with [StateBatch#releasedWallMs].
    private static final int TIME_BYTES = 11;

    public ShareProgress(long start, int finished, List<StateBatch> batches) {
        this(start, finished, batches, NO_BITMAP);
    }

    public static ShareProgress startingAt(long start) {
        return new ShareProgress(start, start == UNKNOWN ? UNKNOWN : 0, List.of());
    }

    /// Whether a share coordinator could store more ranges of finished records than these.
    ///
    /// @param roomBytes see [ShareStateResult#roomBytes]
    static boolean hasRoom(OffsetSet finished, int roomBytes) {
        if (roomBytes != ShareStateResult.NO_BITMAPS) return finished.storedBytes() < roomBytes;
        return finished.count() < BATCHES_STORED_MAX || finished.rangeCount() < BATCHES_STORED_MAX;
    }

    /// Merges a change into this state. Changes may be duplicated or late, so the number of finished records is
    /// recomputed.
    ShareProgress with(ShareProgress change) {
        assert bitmap.isEmpty() || change.bitmap.isEmpty() : "only a whole state has a bitmap";
        long from = Math.max(start, change.start);
        var claims = new ArrayList<>(batches);
        claims.addAll(change.batches);
        List<StateBatch> merged = StateBatch.merged(claims, from);
        OffsetSet known = bitmap.isEmpty() ? change.bitmap : bitmap;
        if (!known.isEmpty() || merged.size() > BATCHES_APART_MAX) {
            return new ShareProgress(from, UNKNOWN, merged, known).withFinishedInBitmap();
        }
        // Advance past finished batches, because Apache Kafka's leaders report a start offset that lags behind them.
        while (!merged.isEmpty() && merged.getFirst().first() == from && merged.getFirst().state().isFinished()) {
            from = merged.removeFirst().last() + 1;
        }
        long count = 0;
        for (StateBatch each : merged) if (each.state().isFinished()) count += each.size();
        return new ShareProgress(from, from == UNKNOWN ? UNKNOWN : Math.clamp(count, 0, Integer.MAX_VALUE), merged);
    }

    /// Whether `change` says anything that this state may not know yet.
    boolean isChangedBy(ShareProgress change) {
        return change.start > start || !change.batches.isEmpty();
    }

    /// The offset after the last record of which this says anything.
    public long end() {
        long end = bitmap.isEmpty() ? start : Math.max(start, bitmap.end());
        for (StateBatch each : batches) end = Math.max(end, each.last() + 1);
        return end;
    }

    /// What this says of the records before `offset`.
    ShareProgress before(long offset) {
        if (end() <= offset) return this;
        if (start >= offset) return startingAt(offset);
        OffsetSet kept = bitmap.copy();
        kept.removeFrom(offset);
        return new ShareProgress(start, UNKNOWN, batches.stream().filter(each -> each.first() < offset)
                .map(each -> each.over(each.first(), Math.min(each.last(), offset - 1))).toList(), kept).with(NONE);
    }

    /// The same progress, with only unfinished records in its batches. These are ascending and do not overlap.
    ShareProgress withFinishedInBitmap() {
        OffsetSet all = bitmap.copy();
        for (StateBatch each : batches) if (each.state().isFinished()) all.add(each.first(), each.last());
        var unfinished = new ArrayList<StateBatch>();
        for (StateBatch each : batches) {
            if (each.state().isFinished()) continue;
            for (long first = all.nextAbsent(each.first()); first <= each.last(); ) {
                long last = Math.min(each.last(), all.nextPresent(first) - 1);
                unfinished.add(each.over(first, last));
                first = all.nextAbsent(last + 1);
            }
        }
        if (start == UNKNOWN) return new ShareProgress(UNKNOWN, UNKNOWN, unfinished, all);
        long from = all.nextAbsent(start);
        all.removeBelow(from);
        return new ShareProgress(from, Math.clamp(all.count(), 0, Integer.MAX_VALUE), unfinished, all);
    }

    /// This as it is put into a record or a message. As much as possible is said in batches, which Apache Kafka
    /// reads, and the bitmap is there only if the batches cannot say all.
    ///
    /// What does not fit into `bytesMax` is left out, and would be delivered again. Leaders keep within
    /// [ShareStateResult#roomBytes], so this happens only after the largest size of a record has been lowered.
    public ShareProgress stored(int bytesMax) {
        ShareProgress stored = fitted(bytesMax);
        // If space is short, drop the release times: a backoff that ends early does less harm than forgetting a
        // finished record.
        boolean timesFit = stored.timeBytes() == 0 || stored.storedBytes() <= bytesMax;
        return timesFit ? stored : stored.releasedAt(StateBatch.NO_TIME);
    }

    /// The same, with a time for the records that wait for another delivery.
    public ShareProgress releasedAt(long wallMs) {
        return new ShareProgress(start, finished, batches.stream()
                .map(each -> each.awaitsRedelivery() ? each.releasedAt(wallMs) : each).toList(), bitmap);
    }

    /// The same for a cluster that does not know the state of waiting for a dead letter. Such records are stored as
    /// available, so a leader that takes over before their letters are written delivers them once more.
    public ShareProgress withoutArchiving() {
        return new ShareProgress(start, finished, batches.stream()
                .map(each -> each.state() != DeliveryState.ARCHIVING ? each
                        : new StateBatch(each.first(), each.last(), DeliveryState.AVAILABLE, each.deliveries()))
                .toList(), bitmap);
    }

    private int timeBytes() {
        int bytes = 0;
        for (StateBatch each : batches) if (each.releasedWallMs() != StateBatch.NO_TIME) bytes += TIME_BYTES;
        return bytes;
    }

    private ShareProgress fitted(int bytesMax) {
        int batchesMax = Math.min(BATCHES_STORED_MAX, bytesMax / BATCH_BYTES);
        if (bitmap.isEmpty() && batches.size() <= batchesMax) return this;
        OffsetSet kept = NO_BITMAP;
        if (batches.size() + bitmap.rangeCount() > batchesMax) {
            byte[] bytes = bitmap.toBytes(bytesMax);
            kept = OffsetSet.of(bytes);
            batchesMax = Math.clamp((bytesMax - bytes.length) / BATCH_BYTES, 0, batchesMax);
        }
        var named = new ArrayList<>(batches.subList(0, Math.min(batches.size(), batchesMax)));
        for (long first = bitmap.nextPresent(0); first != OffsetSet.NO_MORE && named.size() < batchesMax; ) {
            long behind = bitmap.nextAbsent(first);
            named.add(new StateBatch(first, behind - 1, DeliveryState.ACKNOWLEDGED, 1));
            first = bitmap.nextPresent(behind);
        }
        named.sort(Comparator.comparingLong(StateBatch::first));
        return new ShareProgress(start, finished, named, kept);
    }

    /// The bytes of its batches and its bitmap in a record.
    int storedBytes() {
        return BATCH_BYTES * batches.size() + timeBytes() + bitmap.toBytes().length;
    }

    long heapBytes() {
        return (long) StateBatch.HEAP_BYTES * batches.size() + bitmap.heapBytes();
    }

    /// How many records were released, or lost their lock, and are not finished yet.
    public long redeliveries() {
        long count = 0;
        for (StateBatch each : batches) {
            if (each.awaitsRedelivery()) count += each.size();
        }
        return count;
    }

    /// How many records before `endOffset` are not finished; [#UNKNOWN] if that cannot be said.
    public long lag(long endOffset) {
        return start < 0 || finished < 0 || endOffset < 0 ? UNKNOWN : Math.max(0, endOffset - start - finished);
    }
}
