package moldau.client.engine.producer;

import java.util.ArrayDeque;
import moldau.wire.batch.BatchBuilder;

/// A pool of batch builders, which keep their grown buffers. The [Accumulator]'s monitor guards it.
final class SpareBuilders {
    private static final int KEPT_MAX = 64;
    private static final long KEPT_BYTES_MAX = 16 << 20;

    private final ArrayDeque<BatchBuilder> spare = new ArrayDeque<>();
    private final long keptBytesMax;
    private long keptBytes;
    private boolean isClosed;

    /// @param bufferBytes `buffer.memory`
    SpareBuilders(long bufferBytes) {
        keptBytesMax = Math.min(KEPT_BYTES_MAX, bufferBytes / 2);
    }

    BatchBuilder take() {
        if (spare.isEmpty()) return new BatchBuilder();
        BatchBuilder builder = spare.removeLast();
        keptBytes -= builder.capacity();
        return builder;
    }

    void give(BatchBuilder builder) {
        if (isClosed || spare.size() >= KEPT_MAX || keptBytes + builder.capacity() > keptBytesMax) return;
        keptBytes += builder.capacity();
        spare.addLast(builder);
    }

    long keptBytes() {
        return keptBytes;
    }

    /// Drops builders until the rest take at most so many bytes.
    void shrinkTo(long bytes) {
        while (keptBytes > bytes && !spare.isEmpty()) keptBytes -= spare.removeFirst().capacity();
    }

    void close() {
        isClosed = true;
        spare.clear();
    }
}
