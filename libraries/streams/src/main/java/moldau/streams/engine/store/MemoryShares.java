package moldau.streams.engine.store;

import java.util.Map;
import moldau.streams.engine.config.StreamsSettings;

/// Divides `moldau.state.memory.max.bytes` among its uses in a process. RocksDB gets half, or more if the heap is
/// smaller than the other half. Without a limit, each share is `Long.MAX_VALUE`.
///
/// @param bytesMax below 0 if there is no bound
public record MemoryShares(long bytesMax, long heapBytesMax) {
    public static MemoryShares of(Map<String, Object> configs) {
        Object set = configs.get(StreamsSettings.MOLDAU_STATE_MEMORY_MAX_BYTES.key());
        return new MemoryShares(set == null ? -1 : Long.parseLong(set.toString().trim()),
                Runtime.getRuntime().maxMemory());
    }

    public boolean isBounded() {
        return bytesMax >= 0;
    }

    private long onHeap() {
        return Math.min(bytesMax / 2, heapBytesMax);
    }

    private long eighthsOnHeap(int eighths) {
        return isBounded() ? onHeap() / 8 * eighths : Long.MAX_VALUE;
    }

    /// Returns the share for RocksDB's native memory.
    long disk() {
        return isBounded() ? bytesMax - onHeap() : Long.MAX_VALUE;
    }

    /// Returns the share for store caches and suppression buffers.
    long caches() {
        return eighthsOnHeap(3);
    }

    /// Returns the share for uncommitted store writes.
    public long uncommitted() {
        return eighthsOnHeap(2);
    }

    /// Returns the share for restored changelog records that are buffered for an SST file.
    long restoring() {
        return eighthsOnHeap(1);
    }

    /// Returns the share for input records, whether prefetched or queued in tasks.
    public long input() {
        return eighthsOnHeap(1);
    }

    /// Returns the share for the producers' buffers.
    public long output() {
        return eighthsOnHeap(1);
    }
}
