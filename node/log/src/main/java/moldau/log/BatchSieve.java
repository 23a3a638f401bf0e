package moldau.log;

import java.nio.ByteBuffer;
import java.util.List;
import moldau.wire.batch.Batch;
import moldau.wire.batch.Records;

/// Applies the compaction rules of a [Cleaning] to batches that are not in a local log. First [#note] collects the keys
/// of the dirty batches. Then [#sift] filters all batches in order, in any number of passes. Not thread-safe.
public final class BatchSieve implements AutoCloseable {
    private final Cleaning.Limits limits;
    private final List<AbortedTransaction> aborted;
    private final KeyOffsets newest;
    private final BatchCleaner cleaner;
    private final Records records = Records.withinHeap();
    private CleanedTransactions transactions;

    /// @param dirtyRecords an upper bound on the records that [#note] will see
    /// @param aborted all aborted transactions that overlap the batches
    public BatchSieve(
            Cleaning.Limits limits, long dirtyRecords, List<AbortedTransaction> aborted, long nowMs,
            long deleteRetentionMs) {
        this.limits = limits;
        this.aborted = aborted;
        this.newest = new KeyOffsets((int) Math.min(limits.keysMax(), dirtyRecords + 1), limits.loadFactor());
        this.cleaner = new BatchCleaner(nowMs, deleteRetentionMs, limits.unpackedBytesMax());
        rewind();
    }

    /// Starts another pass from the first batch.
    public void rewind() {
        transactions = new CleanedTransactions(aborted);
    }

    /// @return false if there was no room for all its keys
    public boolean note(Batch batch) {
        if (transactions.mayDiscard(batch) || batch.isControl()) return true;
        try {
            for (records.over(batch, limits.unpackedBytesMax()); records.nextKey(); ) {
                if (!records.hasKey()) continue;
                if (newest.isFull()) return false;
                newest.put(records.key(), records.offset());
            }
            return true;
        } finally {
            records.release();
        }
    }

    /// @param keepEmpty whether to keep the batch's header even if no record stays
    /// @return the compacted batch, valid until the next call; null if it is removed
    public ByteBuffer sift(Batch batch, boolean keepEmpty) {
        return cleaner.clean(batch, newest, transactions.mayDiscard(batch), keepEmpty);
    }

    /// The aborted transactions whose markers stayed since the last call.
    public List<AbortedTransaction> takeAborted() {
        return transactions.takeKept();
    }

    @Override
    public void close() {
        records.close();
        cleaner.close();
    }
}
