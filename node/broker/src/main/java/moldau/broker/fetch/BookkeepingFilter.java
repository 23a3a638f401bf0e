package moldau.broker.fetch;

import java.nio.ByteBuffer;
import moldau.base.fault.DiskFault;
import moldau.base.fault.Malformed;
import moldau.broker.partition.LogPiece;
import moldau.broker.partition.Partition;
import moldau.log.BookkeepingSearch;
import moldau.wire.batch.Batch;
import moldau.wire.batch.Batches;
import moldau.wire.batch.Bookkeeping;
import moldau.wire.message.FetchRequest;

/// Leaves [Bookkeeping] out of the response for a consumer that may fail on it.
///
/// On a batch without records kafka-go goes back to the start of the log or crashes, and ruby-kafka stops for good.
/// They cope with a gap in the offsets, which compaction has always left.
///
/// Clients that use fetch sessions or a newer version skip such a batch, and get it as [EmptyBatches] says. They need
/// it: Streams and Connect wait until their position has reached the end offset, and mirrors and backups copy it.
final class BookkeepingFilter {
    private static final int SKIPPED_BY_CLIENTS_SINCE = 12;
    private static final int NO_SESSION = -1;
    private static final int PIECE_BYTES_MIN = 16 << 10;
    /// What is filtered is sent from the heap, and not from the file.
    private static final int PIECE_BYTES_MAX = 256 << 10;

    private BookkeepingFilter() {}

    static boolean isNeededBy(FetchRequest fetch, int version) {
        return version < SKIPPED_BY_CLIENTS_SINCE && fetch.sessionEpoch() == NO_SESSION;
    }

    /// Replaces the batches that were found for `asked` if there is bookkeeping among them.
    ///
    /// @param first whether one batch may exceed `bytesMax`
    static void apply(Partition partition, Asked asked, int bytesMax, boolean first, boolean committedOnly) {
        long from = asked.fetchOffset;
        try {
            if (!hasAny(partition, asked)) return;
            int portion = Math.min(bytesMax, partition.shard().loop().memoryShares().responses().portionBytes());
            int pieceBytes = Math.clamp(portion, PIECE_BYTES_MIN, PIECE_BYTES_MAX);
            for (long read = 0; from < partition.visibleEnd(committedOnly); ) {
                if (read >= EmptyBatches.EMPTY_BYTES_MAX) return;
                LogPiece piece = LogPiece.read(partition, from, pieceBytes, committedOnly);
                if (piece == null) break;
                ByteBuffer kept = without(piece.bytes(), portion);
                if (kept.hasRemaining()) {
                    asked.releaseRecords();
                    if (kept.remaining() > portion && !first) return;
                    asked.heapRecords = kept;
                    if (committedOnly) asked.aborted = piece.aborted();
                    return;
                }
                read += piece.bytes().remaining();
                from = Math.max(from, piece.lastOffset() + 1);
            }
            asked.releaseRecords();
            asked.isUrgent = false;
            if (from >= partition.visibleEnd(committedOnly)) endHere(asked, from);
        } catch (Malformed | DiskFault failure) {
            if (failure instanceof DiskFault fault && fault.kind() != DiskFault.Kind.ROTTEN) throw fault;
            // The consumer cannot get as far as the corruption, so no fetch of that offset would report it.
            asked.releaseRecords();
            asked.error = partition.shard().scrubbing().suspect(partition, from);
        }
    }

    private static boolean hasAny(Partition partition, Asked asked) {
        if (asked.records != null) return BookkeepingSearch.isIn(partition.log(), asked.fetchOffset, asked.records);
        for (var all = new Batches().over(asked.heapRecords); all.next(); ) {
            if (Bookkeeping.is(all.batch())) return true;
        }
        return false;
    }

    /// Returns the first batch that is no bookkeeping, and as many of the others as fit.
    private static ByteBuffer without(ByteBuffer batches, int bytesMax) {
        var kept = ByteBuffer.allocate(batches.remaining());
        for (var all = new Batches().over(batches); all.next(); ) {
            Batch batch = all.batch();
            // A corrupt count of records must not make a consumer skip them.
            if (Bookkeeping.is(batch) && batch.isIntact()) continue;
            if (kept.position() > 0 && batch.size() > bytesMax - kept.position()) break;
            kept.put(batches.slice(batch.position(), batch.size()));
        }
        return kept.flip();
    }

    /// Only bookkeeping follows up to `end`. Clients know that they have everything when their offset is the high
    /// watermark, and kafka-go takes any other empty response for a broken connection.
    private static void endHere(Asked asked, long end) {
        if (asked.highWatermark <= end) asked.highWatermark = asked.fetchOffset;
        asked.lastStableOffset = Math.min(asked.lastStableOffset, asked.fetchOffset);
    }
}
