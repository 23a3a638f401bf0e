package moldau.broker.share;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import moldau.base.fault.DiskFault;
import moldau.base.fault.Malformed;
import moldau.broker.partition.LogPiece;
import moldau.broker.partition.Partition;
import moldau.log.AbortedTransaction;
import moldau.state.share.Acquisition;
import moldau.state.share.SharePartition;
import moldau.state.share.StateBatch;
import moldau.wire.Errors;
import moldau.wire.batch.Batch;
import moldau.wire.batch.Batches;
import moldau.wire.batch.Records;

/// Offers a log's batches to an [Acquisition], and keeps those from which it acquires records. The reads grow in size,
/// so that a member that wants ten records does not cost a megabyte.
///
/// Aborted batches are skipped here, so they need no acknowledgement and never become dead letters.
final class DeliveryReader {
    private static final int PIECE_BYTES_MIN = 16 << 10;
    private static final int PIECE_BYTES_MAX = 1 << 20;
    /// The most that is read of one partition in one iteration of the event loop.
    private static final int READ_BYTES_MAX = 4 << 20;
    /// Looking at one record is about as much work as reading so many bytes.
    private static final int RECORD_EFFORT = 64;

    private final Partition partition;
    private final Acquisition acquisition;
    private final boolean committedOnly;
    private final TraitsReader traits;
    private final Excerpts excerpts;
    private final List<ByteBuffer> kept = new ArrayList<>();
    private int keptBytes;
    /// The offset behind the last batch that has been read.
    private long pieceEnd;
    /// Where the batches that are being offered are stored.
    private RecordPlaces.Storage storage;
    /// The bytes that were read from the log, not counting cache hits.
    private long logBytes;

    DeliveryReader(Partition partition, Acquisition acquisition, boolean committedOnly, TraitsReader traits,
            Excerpts excerpts) {
        this.excerpts = excerpts;
        this.partition = partition;
        this.acquisition = acquisition;
        this.committedOnly = committedOnly;
        this.traits = traits;
    }

    /// @param isFirst whether one batch may exceed `bytesMax`
    Delivery read(int bytesMax, boolean isFirst) {
        long upTo = partition.visibleEnd(committedOnly);
        long readBytes = 0;
        // A deleted record stays unfinished while a member holds it or its dead letter waits. It cannot be read.
        acquisition.pass(partition.log().earliestOffset() - 1);
        long next = acquisition.nextOffset();
        short error = Errors.NONE;
        try {
            int pieceBytes = PIECE_BYTES_MIN;
            while (next != SharePartition.NOTHING && next < upTo && readBytes < READ_BYTES_MAX) {
                ByteBuffer excerpt = excerpts.at(next, committedOnly);
                LogPiece piece = excerpt != null ? new LogPiece(excerpt, List.of()) : piece(next, pieceBytes);
                if (piece == null) break;
                readBytes += piece.bytes().remaining();
                storage = excerpt != null ? RecordPlaces.Storage.ELSEWHERE : RecordPlaces.Storage.of(partition, next);
                boolean hadNothing = kept.isEmpty();
                boolean hasRoom = show(piece.bytes(), piece.aborted(), upTo, bytesMax, isFirst);
                if (hadNothing && !kept.isEmpty() && excerpt == null) keepForSearches(piece, next);
                if (!hasRoom) break;
                // The log's own batch would come next, and an answer must not have a record twice.
                if (excerpt != null && !kept.isEmpty()) break;
                if (acquisition.nextOffset() == next) throw new Malformed("no batch for offset " + next);
                next = acquisition.nextOffset();
                // Due records may lie far apart, and what is between them is not wanted.
                pieceBytes = next > pieceEnd ? PIECE_BYTES_MIN : Math.min(PIECE_BYTES_MAX, 4 * pieceBytes);
            }
        } catch (Malformed _) {
            // The log may be repaired, but cached copies would stay corrupt.
            excerpts.forget();
            error = partition.shard().scrubbing().suspect(partition, next);
        } catch (DiskFault fault) {
            error = failed(fault, next);
        }
        readBytes += takeUpcoming(bytesMax, isFirst);
        if (acquisition.count() > 0) partition.shard().traffic().lookedUp(partition.name().topic(), false);
        return new Delivery(acquisition.acquired(), acquisition.count(), joined(),
                acquisition.count() > 0 ? Errors.NONE : error,
                readBytes + (long) RECORD_EFFORT * acquisition.examined(), false, acquisition.isAlone());
    }

    long logBytes() {
        return logBytes;
    }

    /// Acquires the due records that are in the index of upcoming ones.
    ///
    /// @return the [Delivery#effort], which is the maximum if the disk was slow
    private long takeUpcoming(int bytesMax, boolean isFirst) {
        if (!traits.scheduling().readsRecords()) return 0;
        try (var loader = new UpcomingLoader(partition, traits)) {
            for (byte[] each : acquisition.takeUpcoming(bytesMax, isFirst, loader)) {
                kept.add(ByteBuffer.wrap(each));
                keptBytes += each.length;
            }
            logBytes += loader.logBytes();
            // A record was not at its indexed position. The cached batches may be outdated too, and must not be indexed
            // again.
            if (loader.hasMissed()) excerpts.forget();
            return loader.isOutOfTime() ? READ_BYTES_MAX : loader.logBytes();
        }
    }

    /// Caches the piece if the group orders by key, because the search for a key's next record starts right after this
    /// one.
    private void keepForSearches(LogPiece piece, long from) {
        if (traits.scheduling().isOrderedByKey() && !partition.isRemote(from)) {
            excerpts.keepPiece(piece, from, committedOnly);
        }
    }

    private short failed(DiskFault fault, long offset) {
        partition.shard().broken(partition, fault);
        if (fault.kind() == DiskFault.Kind.ROTTEN) return partition.shard().scrubbing().suspect(partition, offset);
        return Errors.KAFKA_STORAGE_ERROR;
    }

    /// @return null if there is nothing, or if a remote read is pending, after which the partition's watchers are
    ///     notified
    private LogPiece piece(long from, int bytesMax) {
        LogPiece piece = excerpts.pieceAt(from, committedOnly);
        if (piece != null) return piece;
        piece = LogPiece.read(partition, from, bytesMax, committedOnly);
        if (piece != null) logBytes += piece.bytes().remaining();
        return piece;
    }

    /// @return whether there is room for more
    private boolean show(ByteBuffer bytes, List<AbortedTransaction> aborted, long upTo, int bytesMax, boolean isFirst) {
        for (var batches = new Batches().over(bytes); batches.next(); ) {
            Batch batch = batches.batch();
            pieceEnd = batch.nextOffset();
            long next = acquisition.nextOffset();
            if (next == SharePartition.NOTHING) return false;
            if (batch.lastOffset() < next) continue;
            // What is skipped is never delivered, so a damaged offset must not be believed.
            if (batch.lastOffset() >= upTo || batch.baseOffset() > next && !batch.isIntact()) {
                throw new Malformed("a batch up to offset " + batch.lastOffset());
            }
            if (batch.recordCount() == 0 || !batch.isControl() && isAborted(batch, aborted)) {
                if (!batch.isIntact()) throw new Malformed("a corrupt batch at " + batch.baseOffset());
                acquisition.pass(batch.lastOffset());
            } else if (batch.size() > bytesMax - keptBytes && !(isFirst && kept.isEmpty())) {
                return false;
            } else if (!batch.isIntact()) {
                // A member would reject the records permanently, although they may still be repaired from another
                // replica.
                throw new Malformed("a corrupt batch at " + batch.baseOffset());
            } else {
                keepIfTaken(batch, next, bytes);
            }
        }
        return true;
    }

    /// Records that were acquired go out with their batch even if a later record of it cannot be decoded.
    private void keepIfTaken(Batch batch, long next, ByteBuffer bytes) {
        long before = acquisition.count();
        try {
            offer(batch, next);
        } finally {
            if (acquisition.count() > before) keep(batch, next, acquisition.count() - before, bytes);
        }
    }

    /// @param from none of the `count` offsets that were acquired of this batch is lower
    private void keep(Batch batch, long from, long count, ByteBuffer bytes) {
        List<StateBatch> acquired = acquisition.acquired();
        int first = acquired.size() - 1;
        while (first > 0 && acquired.get(first - 1).last() >= from) first--;
        ByteBuffer cut = excerpts.cut(batch, acquired.subList(first, acquired.size()), count, committedOnly);
        kept.add(cut != null ? cut : bytes.slice(batch.position(), batch.size()));
        keptBytes += kept.getLast().remaining();
    }

    private void offer(Batch batch, long next) {
        long first = batch.firstOffset(next);
        if (batch.isControl()) {
            acquisition.offerMarker(batch.lastOffset());
        } else if (!traits.scheduling().readsRecords()) {
            acquisition.offer(first, batch.lastOffset(), _ -> null);
        } else {
            try (var records = Records.withinHeap()) {
                acquisition.offer(first, batch.lastOffset(), traits.of(batch, records, storage));
            }
        }
    }

    private static boolean isAborted(Batch batch, List<AbortedTransaction> aborted) {
        if (!batch.isTransactional()) return false;
        for (AbortedTransaction each : aborted) {
            if (each.producerId() == batch.producerId()
                    && each.firstOffset() <= batch.baseOffset() && batch.baseOffset() <= each.lastOffset()) {
                return true;
            }
        }
        return false;
    }

    /// The response holds no more memory than it has records: a slice would keep all that was read with it.
    private ByteBuffer joined() {
        if (kept.size() == 1 && kept.getFirst().array().length == keptBytes) return kept.getFirst();
        var all = ByteBuffer.allocate(keptBytes);
        kept.forEach(all::put);
        return all.flip();
    }
}
