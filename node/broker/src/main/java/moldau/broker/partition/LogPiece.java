package moldau.broker.partition;

import java.nio.ByteBuffer;
import java.util.List;
import moldau.base.Disk;
import moldau.log.AbortedTransaction;
import moldau.log.tier.RemoteRun;
import moldau.wire.batch.Batches;

/// Consecutive batches on the heap, of which the last may be incomplete.
///
/// @param aborted the aborted transactions that overlap them, for `read_committed`
public record LogPiece(ByteBuffer bytes, List<AbortedTransaction> aborted) {
    /// Reads the batches that a consumer may see from offset `from` on, from the disk or from remote storage. The first
    /// batch is complete.
    ///
    /// @return null if there are none, or if a remote read is pending, after which the partition's watchers are
    ///     notified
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
