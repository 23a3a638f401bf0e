package moldau.log.tier;

import java.nio.ByteBuffer;
import java.util.List;
import moldau.log.AbortedTransaction;
import moldau.wire.batch.Batch;
import moldau.wire.batch.BatchBuilder;
import moldau.wire.batch.Batches;
import moldau.wire.batch.Head;

/// Whole, checked batches that were read from the tier in one go, and serve the offsets `[from, to)`. Immutable.
///
/// @param aborted the aborted transactions that overlap them
public record RemoteRun(long from, long to, ByteBuffer batches, List<AbortedTransaction> aborted) {
    /// As a local read: whole batches from the one that holds `offset`, none of them at or above `upTo`.
    ///
    /// @param wholeFirst the first is given even if it is larger than `bytesMax`
    /// @return null if there is none
    public RemoteRun part(long offset, int bytesMax, boolean wholeFirst, long upTo) {
        int start = -1;
        int end = 0;
        long next = offset;
        for (var all = new Batches().over(batches); all.next(); ) {
            Batch batch = all.batch();
            if (batch.lastOffset() < offset) continue;
            boolean fits = start < 0 ? wholeFirst || batch.size() <= bytesMax : all.position() - start <= bytesMax;
            if (!fits || batch.lastOffset() >= upTo) break;
            if (start < 0) start = batch.position();
            end = all.position();
            next = batch.nextOffset();
        }
        if (start < 0) return null;
        long behind = next;
        return new RemoteRun(offset, behind, batches.slice(start, end - start),
                aborted.stream().filter(each -> each.lastOffset() >= offset && each.firstOffset() < behind).toList());
    }

    /// Returns the batches for a caller that may hold them for long. A small slice is copied, so that it does not keep
    /// the whole download in memory.
    public ByteBuffer batchesToKeep() {
        if (batches.remaining() >= batches.array().length / 2) return batches;
        return ByteBuffer.allocate(batches.remaining()).put(batches.duplicate()).flip();
    }

    /// Returns one empty batch, which moves a consumer past offsets that have no records. A batch spans at most 2^31
    /// offsets, so it stands at the end of a wider gap.
    public static RemoteRun gap(long from, long to, int epoch) {
        long base = Math.max(from, to - Integer.MAX_VALUE);
        try (var builder = new BatchBuilder()) {
            builder.begin(base);
            ByteBuffer built = builder.build(Head.DEFAULT.withBaseOffset(base).withLeaderEpoch(epoch), to - 1);
            return new RemoteRun(from, to, ByteBuffer.allocate(built.remaining()).put(built).flip(), List.of());
        }
    }
}
