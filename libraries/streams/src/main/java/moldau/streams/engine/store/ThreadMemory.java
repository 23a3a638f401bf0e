package moldau.streams.engine.store;

import java.util.function.LongSupplier;

/// The memory limits and usage of one stream thread. [InstanceMemory] sets the limits and reads the usage; the thread
/// reads the limits and reports the usage.
public final class ThreadMemory {
    final Cache cache = new Cache(0);
    volatile long uncommittedBytesMax = Long.MAX_VALUE;
    volatile long waitingBytesMax = Long.MAX_VALUE;
    volatile long uncommittedBytes;
    volatile long waitingBytes;
    final LongSupplier outputBytes;

    /// @param outputBytes supplies the bytes in the producer's buffer; called from any thread
    public ThreadMemory(LongSupplier outputBytes) {
        this.outputBytes = outputBytes;
    }

    public Cache cache() {
        return cache;
    }

    /// Returns the thread's limit for uncommitted store writes.
    public long uncommittedBytesMax() {
        return uncommittedBytesMax;
    }

    /// Whether queued records of this size exceed the thread's limit.
    public boolean isEnoughInput(long bytes) {
        return bytes > waitingBytesMax;
    }

    /// Reports the bytes of the thread's uncommitted writes and queued input records.
    public void holds(long uncommitted, long waiting) {
        uncommittedBytes = uncommitted;
        waitingBytes = waiting;
    }
}
