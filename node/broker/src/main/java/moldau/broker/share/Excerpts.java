package moldau.broker.share;

import java.nio.ByteBuffer;
import java.util.List;
import moldau.base.fault.Malformed;
import moldau.broker.partition.LogPiece;
import moldau.state.share.QueueMemory;
import moldau.state.share.StateBatch;
import moldau.wire.batch.Batch;
import moldau.wire.batch.BatchBuilder;
import moldau.wire.batch.Codec;
import moldau.wire.batch.Compression;
import moldau.wire.batch.Head;
import moldau.wire.batch.Records;

/// Keeps one job from costing its whole batch. When a member gets only a few records of a large batch, it is sent a
/// batch of just those, such as compaction would leave. The records that follow them are kept as another small
/// batch, because the next fetch is likely to want them. Where records wait for their key, a small piece of the log
/// is kept for the same reason. Of one share partition, on its loop.
final class Excerpts {
    /// A smaller batch is cheaper to send than to take apart.
    private static final int LARGE_BYTES = 32 << 10;
    private static final int KEPT_BYTES = 64 << 10;
    /// A batch is sent whole if the member gets more than one record in so many.
    private static final int FEW = 8;

    private final QueueMemory.Account memory;
    /// Null for none.
    private Kept kept;
    private KeptPiece keptPiece;

    /// @param batch has all records from `first` to `last`
    /// @param committedOnly whether it is known that its transaction was not aborted
    private record Kept(ByteBuffer batch, long first, long last, boolean committedOnly) {}

    private record KeptPiece(LogPiece piece, long first, long last, boolean committedOnly) {}

    Excerpts(QueueMemory.Account memory) {
        this.memory = memory;
    }

    /// A batch that begins with the log's records from `offset` on; null if the log has to be read.
    ByteBuffer at(long offset, boolean committedOnly) {
        boolean has = kept != null && kept.first <= offset && offset <= kept.last
                && kept.committedOnly == committedOnly;
        return has ? kept.batch.duplicate() : null;
    }

    /// A piece that has the log's batch of this offset; null if the log has to be read.
    LogPiece pieceAt(long offset, boolean committedOnly) {
        boolean has = keptPiece != null && keptPiece.first <= offset && offset <= keptPiece.last
                && keptPiece.committedOnly == committedOnly;
        return has ? keptPiece.piece : null;
    }

    /// @param first the offset from which the piece was read
    void keepPiece(LogPiece piece, long first, boolean committedOnly) {
        if (piece == pieceAt(first, committedOnly) || piece.bytes().capacity() > KEPT_BYTES) return;
        keptPiece = memory.hasPlenty() ? new KeptPiece(piece, first, piece.lastOffset(), committedOnly) : null;
        measure();
    }

    /// What to send of a batch whose checksum is right.
    ///
    /// @param acquired ascending; the first may begin in an earlier batch
    /// @param count how many of those offsets are in this batch
    /// @return null if the batch is to be sent whole
    ByteBuffer cut(Batch batch, List<StateBatch> acquired, long count, boolean committedOnly) {
        if (batch.size() < LARGE_BYTES || batch.isLegacy() || count * FEW > batch.recordCount()) return null;
        long first = Math.max(batch.baseOffset(), acquired.getFirst().first());
        long last = acquired.getLast().last();
        try {
            // An excerpt is itself neither large nor compressed, so none is made of another.
            if (batch.size() > 2 * KEPT_BYTES || batch.codec() != Codec.NONE) {
                keepFrom(batch, first, committedOnly);
            }
            ByteBuffer smaller = at(first, committedOnly);
            return only(smaller != null && last <= kept.last ? new Batch().wrap(smaller) : batch, acquired,
                    batch.size());
        } catch (Malformed _) {
            // The member's client finds the same fault in the whole batch, and reports it.
            return null;
        }
    }

    private void keepFrom(Batch batch, long first, boolean committedOnly) {
        forget();
        if (!memory.hasPlenty()) return;
        try (var records = Records.withinHeap(); var builder = new BatchBuilder().begin(batch.baseOffset())) {
            for (records.over(batch); nextWithin(records, KEPT_BYTES); ) {
                if (records.offset() < first) continue;
                if (builder.plainSize() + (long) records.size() > KEPT_BYTES) break;
                copy(records, builder);
            }
            if (builder.count() == 0) return;
            kept = new Kept(builder.build(Head.of(batch, Compression.NONE)), first, builder.lastOffset(),
                    committedOnly);
            measure();
        }
    }

    /// @return null if there is no such record, or if they take `bytesMax` or more without compression
    private static ByteBuffer only(Batch batch, List<StateBatch> wanted, int bytesMax) {
        long last = wanted.getLast().last();
        try (var records = Records.withinHeap(); var builder = new BatchBuilder().begin(batch.baseOffset())) {
            records.over(batch);
            for (int range = 0; nextWithin(records, bytesMax) && records.offset() <= last; ) {
                while (wanted.get(range).last() < records.offset()) range++;
                if (records.offset() < wanted.get(range).first()) continue;
                if (builder.plainSize() + (long) records.size() + BatchBuilder.RECORD_OVERHEAD_MAX >= bytesMax) {
                    return null;
                }
                copy(records, builder);
            }
            return builder.count() == 0 ? null : builder.build(Head.of(batch, Compression.NONE), last);
        }
    }

    /// Advances to the next record. One larger than `bytesMax` is skipped without being loaded into memory.
    private static boolean nextWithin(Records records, int bytesMax) {
        return records.nextSize() <= bytesMax ? records.next() : records.pass();
    }

    private static void copy(Records from, BatchBuilder to) {
        to.appendAt(from.offset(), from.sentTimestamp(), from.key(), from.value(), from.headers());
    }

    void forget() {
        kept = null;
        keptPiece = null;
        measure();
    }

    private void measure() {
        memory.holds((kept == null ? 0L : kept.batch.capacity())
                + (keptPiece == null ? 0 : keptPiece.piece.bytes().capacity()));
    }
}
