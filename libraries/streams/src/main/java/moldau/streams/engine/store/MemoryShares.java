package moldau.streams.engine.store;

import java.util.Map;
import moldau.streams.StreamsSettings;

/// How `moldau.state.memory.max.bytes` is shared out in a process. RocksDB has half of it, and more if the heap is
/// smaller than the other half. Without a bound each share is the largest number.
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

    /// All that RocksDB takes.
    long disk() {
        return isBounded() ? bytesMax - onHeap() : Long.MAX_VALUE;
    }

    /// Caches of stores, and buffers of `suppress`.
    long caches() {
        return eighthsOnHeap(3);
    }

    /// Changes that wait for their commit.
    public long uncommitted() {
        return eighthsOnHeap(2);
    }

    /// What is read of changelogs and waits to be written as a file.
    long restoring() {
        return eighthsOnHeap(1);
    }

    /// Records that are fetched, or wait for their task.
    public long input() {
        return eighthsOnHeap(1);
    }

    /// Records that wait to be written.
    public long output() {
        return eighthsOnHeap(1);
    }
}
