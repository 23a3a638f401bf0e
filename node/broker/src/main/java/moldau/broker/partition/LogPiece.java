package moldau.broker.partition;

import java.nio.ByteBuffer;
import java.util.List;
import moldau.base.Disk;
import moldau.log.AbortedTransaction;
import moldau.log.tier.RemoteRun;
import moldau.wire.batch.Batches;

/// Batches in a row on the heap, of which the last may be cut off.
///
/// @param aborted the transactions that reach into them, if only committed records are read
public record LogPiece(ByteBuffer bytes, List<AbortedTransaction> aborted) {
    /// Reads what a consumer may see from the batch of `from` on, from the disk or the tier. The first batch is whole.
    ///
    /// @return null if there is nothing, or the tier is being asked: the partition has news then
    public static LogPiece read(Partition partition, long from, int bytesMax, boolean committedOnly) {
        if (partition.isRemote(from)) {
            RemoteRun run = partition.tier().read(from, bytesMax, true, committedOnly);
            return run == null ? null : new LogPiece(run.batches(), committedOnly ? run.aborted() : List.of());
        }
        long upTo = partition.visibleEnd(committedOnly);
        Disk.Slice slice = partition.read(from, bytesMax, true, upTo);
        if (slice == null) return null;
        try {
            var bytes = ByteBuffer.allocate(slice.bytes());
            slice.file().read(slice.position(), bytes);
            return new LogPiece(bytes.flip(),
                    committedOnly ? partition.log().abortedTransactions(from, upTo, slice) : List.of());
        } finally {
            slice.release();
        }
    }

    /// The last offset of the last whole batch; -1 if there is none.
    public long lastOffset() {
        long last = -1;
        for (var batches = new Batches().over(bytes); batches.next(); ) last = batches.batch().lastOffset();
        return last;
    }
}
