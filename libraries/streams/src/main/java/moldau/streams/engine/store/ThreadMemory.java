package moldau.streams.engine.store;

import java.util.function.LongSupplier;

/// What one thread of an application may hold, and does. [InstanceMemory] sets the limits and reads the figures; the
/// thread does the reverse.
public final class ThreadMemory {
    final Cache cache = new Cache(0);
    volatile long uncommittedBytesMax = Long.MAX_VALUE;
    volatile long waitingBytesMax = Long.MAX_VALUE;
    volatile long uncommittedBytes;
    volatile long waitingBytes;
    final LongSupplier outputBytes;

    /// @param outputBytes what its producer holds; asked by any thread
    public ThreadMemory(LongSupplier outputBytes) {
        this.outputBytes = outputBytes;
    }

    public Cache cache() {
        return cache;
    }

    /// Of changes that wait for a commit.
    public long uncommittedBytesMax() {
        return uncommittedBytesMax;
    }

    /// Whether so many records wait in its tasks that only partitions without any are to be read on.
    public boolean hasEnoughInput() {
        return waitingBytes > waitingBytesMax;
    }

    /// @param waiting records in its tasks
    public void holds(long uncommitted, long waiting) {
        uncommittedBytes = uncommitted;
        waitingBytes = waiting;
    }
}
