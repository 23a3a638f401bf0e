package moldau.log;

import java.nio.ByteBuffer;
import java.util.List;
import moldau.wire.batch.Batch;
import moldau.wire.batch.Records;

/// The rules of compaction for batches that are not in a local log: the same as those of a [Cleaning]. First the dirty
/// batches are noted, then all are sifted, in order and as often as wanted. One thread at a time.
public final class BatchSieve implements AutoCloseable {
    private final Cleaning.Limits limits;
    private final List<AbortedTransaction> aborted;
    private final KeyOffsets newest;
    private final BatchCleaner cleaner;
    private final Records records = Records.withinHeap();
    private CleanedTransactions transactions;

    /// @param dirtyRecords no more are noted
    /// @param aborted all that overlap the batches
    public BatchSieve(
            Cleaning.Limits limits, long dirtyRecords, List<AbortedTransaction> aborted, long nowMs,
            long deleteRetentionMs) {
        this.limits = limits;
        this.aborted = aborted;
        this.newest = new KeyOffsets((int) Math.min(limits.keysMax(), dirtyRecords + 1), limits.loadFactor());
        this.cleaner = new BatchCleaner(nowMs, deleteRetentionMs, limits.unpackedBytesMax());
        rewind();
    }

    /// The next batch is the first again.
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

    /// @param keepEmpty its header stays even if no record does
    /// @return what stays of it, valid until the next call; null for nothing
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
