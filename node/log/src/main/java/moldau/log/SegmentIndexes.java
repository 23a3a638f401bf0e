package moldau.log;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.NavigableMap;
import moldau.base.fault.Malformed;
import moldau.wire.batch.Batch;

/// Builds and searches a remote segment's indexes and snapshots in memory. The formats are those of [OffsetIndex],
/// [TimeIndex], [TxnIndex], [ProducerSnapshot] and [Epochs].
public final class SegmentIndexes {
    private static final int INTERVAL_BYTES = 4096;

    private final long baseOffset;
    private final ByteBuffer offsets;
    private final ByteBuffer times;
    private int position;
    private int indexedPosition;
    private long newestMs = -1;
    private long newestOffset;
    private long indexedMs = -1;

    /// @param bytes of all batches that will be noted
    public SegmentIndexes(long baseOffset, int bytes) {
        this.baseOffset = baseOffset;
        int entriesMax = bytes / INTERVAL_BYTES + 1;
        this.offsets = ByteBuffer.allocate(entriesMax * OffsetIndex.ENTRY_BYTES);
        this.times = ByteBuffer.allocate(entriesMax * TimeIndex.ENTRY_BYTES);
    }

    public void note(Batch batch) {
        // Compaction can join pieces across a gap that no entry reaches over. A search walks on from the last entry.
        if (batch.lastOffset() - baseOffset > Integer.MAX_VALUE) return;
        if (batch.maxTimestamp() > newestMs) {
            newestMs = batch.maxTimestamp();
            newestOffset = batch.lastOffset();
        }
        if (position - indexedPosition > INTERVAL_BYTES) {
            offsets.putInt(Math.toIntExact(batch.lastOffset() - baseOffset)).putInt(position);
            noteTime();
            indexedPosition = position;
        }
        position += batch.size();
    }

    private void noteTime() {
        if (newestMs > indexedMs) times.putLong(newestMs).putInt(Math.toIntExact(newestOffset - baseOffset));
        indexedMs = newestMs;
    }

    /// Returns the offset index. Call this after the last batch.
    public ByteBuffer offsets() {
        return offsets.duplicate().flip();
    }

    /// Returns the time index. Call this after the last batch.
    public ByteBuffer times() {
        noteTime();
        return times.duplicate().flip();
    }

    /// Position of a batch at or before the one that holds `offset`.
    public static int positionAtOrBefore(ByteBuffer offsets, long baseOffset, long offset) {
        int low = -1;
        int high = offsets.remaining() / OffsetIndex.ENTRY_BYTES - 1;
        while (low < high) {
            int middle = (low + high + 1) >>> 1;
            if (baseOffset + offsets.getInt(middle * OffsetIndex.ENTRY_BYTES) <= offset) low = middle;
            else high = middle - 1;
        }
        return low < 0 ? 0 : offsets.getInt(low * OffsetIndex.ENTRY_BYTES + Integer.BYTES);
    }

    /// An offset below which no timestamp reaches `timestampMs`.
    public static long offsetBefore(ByteBuffer times, long baseOffset, long timestampMs) {
        long offset = baseOffset;
        for (int at = 0; at + TimeIndex.ENTRY_BYTES <= times.limit() && times.getLong(at) < timestampMs;
                at += TimeIndex.ENTRY_BYTES) {
            offset = baseOffset + times.getInt(at + Long.BYTES);
        }
        return offset;
    }

    public static ByteBuffer ofAborted(List<AbortedTransaction> aborted) {
        return TxnIndex.encode(aborted);
    }

    /// @throws Malformed if the bytes are no index of transactions
    public static List<AbortedTransaction> aborted(ByteBuffer bytes) {
        var all = new ArrayList<AbortedTransaction>();
        if (!TxnIndex.decode(bytes.duplicate(), all)) throw new Malformed("a corrupt transaction index");
        return all;
    }

    public static ByteBuffer ofHistory(NavigableMap<Long, Integer> history) {
        var epochs = new Epochs();
        history.forEach((start, epoch) -> epochs.begin(epoch, start));
        return StandardCharsets.UTF_8.encode(epochs.text());
    }

    /// @throws Malformed if the bytes are no checkpoint of epochs
    public static NavigableMap<Long, Integer> history(ByteBuffer bytes) {
        var epochs = new Epochs();
        epochs.read(StandardCharsets.UTF_8.decode(bytes.duplicate()).toString());
        return epochs.byStart();
    }

    /// Of another cluster's snapshot, only the open transactions, marked for [Producers#hasForeignTransactions].
    ///
    /// @throws Malformed if it is no snapshot
    public static ByteBuffer foreignTransactions(ByteBuffer snapshot) {
        var all = new Producers();
        ProducerSnapshot.decode(snapshot, all);
        var open = new Producers();
        for (Producer each : all.sorted()) {
            if (each.transactionStart < 0) continue;
            open.known(each.id).copyFrom(each);
            open.known(each.id).coordinatorEpoch = Producers.FOREIGN_COORDINATOR;
        }
        return ProducerSnapshot.encode(open);
    }

    /// Validates a producer snapshot, and returns it.
    ///
    /// @throws Malformed if it is corrupt
    public static ByteBuffer producers(ByteBuffer snapshot) {
        ProducerSnapshot.decode(snapshot, new Producers());
        return snapshot;
    }
}
