package moldau.base;

import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.TreeMap;

/// Free buffers that did not fit into their own loop's pool, for any loop to take. With many loops each pool is small.
/// A buffer that is dropped keeps its direct memory until a collection, and the JVM forces one when it runs out.
final class SpareBuffers {
    private final long bytesMax;
    private final TreeMap<Integer, ArrayDeque<ByteBuffer>> byCapacity = new TreeMap<>();
    private long bytes;

    SpareBuffers(long bytesMax) {
        this.bytesMax = bytesMax;
    }

    /// Keeps a buffer, or drops it if the spare buffers would then take more than `roomBytes`.
    synchronized void offer(ByteBuffer buffer, long roomBytes) {
        if (bytes + buffer.capacity() > Math.min(bytesMax, roomBytes)) return;
        byCapacity.computeIfAbsent(buffer.capacity(), _ -> new ArrayDeque<>()).addLast(buffer);
        bytes += buffer.capacity();
    }

    /// Takes a buffer. If there is none, the caller will allocate one, so others are dropped down to `roomBytes`.
    ///
    /// @return null if there is no buffer of this capacity
    synchronized ByteBuffer take(int capacity, long roomBytes) {
        if (byCapacity.containsKey(capacity)) return remove(capacity);
        while (bytes > Math.max(0, roomBytes)) remove(byCapacity.lastKey());
        return null;
    }

    private ByteBuffer remove(int capacity) {
        ArrayDeque<ByteBuffer> same = byCapacity.get(capacity);
        ByteBuffer buffer = same.removeLast();
        if (same.isEmpty()) byCapacity.remove(capacity);
        bytes -= capacity;
        return buffer;
    }
}
