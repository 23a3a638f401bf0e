package moldau.streams.engine.store;

import java.util.ArrayList;
import java.util.List;

/// The memory budget of the record caches of one thread's stores. When it is exceeded, the largest store evicts clean
/// entries. If no store that is about as large as the writing store can do so, the writing store flushes its dirty
/// ones.
///
/// Suppression buffers are not limited here, but under `moldau.state.memory.max.bytes` they reduce the stores' budget.
public final class Cache {
    /// An eviction frees an extra 1/STEPS of the cache, so that not every write has to search for a store to evict
    /// from.
    private static final int STEPS = 256;

    private final List<CachedEntries> members = new ArrayList<>();
    private volatile long bytesMax;
    private volatile long roomMax = Long.MAX_VALUE;
    private long bytes;
    private long suppressedBytes;

    public Cache(long bytesMax) {
        this.bytesMax = bytesMax;
    }

    /// Sets the cache size, which takes effect with the next cached write. Callable from any thread, as is [#bound].
    public void resize(long newBytesMax) {
        bytesMax = newBytesMax;
    }

    /// @param newRoomMax the combined limit for store caches and suppression buffers
    public void bound(long newRoomMax) {
        roomMax = newRoomMax;
    }

    void join(CachedEntries member) {
        members.add(member);
    }

    void leave(CachedEntries member) {
        members.remove(member);
    }

    void add(long more) {
        bytes += more;
        assert bytes >= 0 : "the cache gave back more than it took: " + bytes;
    }

    /// Accounts for the growth of a suppression buffer, which is negative if it has shrunk.
    public void addSuppressed(long more) {
        suppressedBytes += more;
        assert suppressedBytes >= 0 : "buffers gave back more than they took: " + suppressedBytes;
        if (more > 0) makeRoom(null);
    }

    /// Whether the suppression buffers alone exceed the memory limit.
    public boolean isOverrun() {
        return suppressedBytes > roomMax;
    }

    private long limit() {
        return Math.max(0, Math.min(bytesMax, roomMax - suppressedBytes));
    }

    boolean isOff() {
        return limit() == 0;
    }

    /// Evicts clean entries until the cache is within its limit.
    ///
    /// @param writer the store that can flush dirty entries instead; null if there is none
    /// @return false if the cache is still over its limit
    boolean makeRoom(CachedEntries writer) {
        long limit = limit();
        while (bytes > limit) {
            CachedEntries largest = null;
            for (CachedEntries each : members) {
                if ((largest == null || each.bytes() > largest.bytes()) && each.canShrink()) largest = each;
            }
            if (largest == null || writer != null && largest.bytes() < writer.bytes() / 8 * 7) return false;
            largest.shrink(bytes - limit + limit / STEPS);
        }
        return true;
    }

    /// Bytes that stores hold now. Other threads may see the number late.
    public long bytes() {
        return bytes;
    }

    public long suppressedBytes() {
        return suppressedBytes;
    }
}
