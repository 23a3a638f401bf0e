package moldau.streams.engine.store;

import java.util.ArrayList;
import java.util.List;

/// Memory for what stores hold back or remember, shared by the tasks of one thread. When it is full, the store that
/// has most gives up what it merely remembers. If none can that has about as much as the store that wrote last, that
/// one lets its changes go on.
///
/// Buffers of `suppress` have no limit here, but under a bound for all memory they take their room from the stores.
public final class Cache {
    /// A store gives up this part of the cache at a time, so that it is not looked for with each change.
    private static final int STEPS = 256;

    private final List<CachedEntries> members = new ArrayList<>();
    private volatile long bytesMax;
    private volatile long roomMax = Long.MAX_VALUE;
    private long bytes;
    private long suppressedBytes;

    public Cache(long bytesMax) {
        this.bytesMax = bytesMax;
    }

    /// Takes effect with the next change that is held back. Callable from any thread, as is [#bound].
    public void resize(long newBytesMax) {
        bytesMax = newBytesMax;
    }

    /// @param newRoomMax what stores and buffers of `suppress` may take together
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

    /// Counts what a buffer of `suppress` takes more, or less.
    public void addSuppressed(long more) {
        suppressedBytes += more;
        assert suppressedBytes >= 0 : "buffers gave back more than they took: " + suppressedBytes;
        if (more > 0) makeRoom(null);
    }

    /// Whether buffers of `suppress` alone take more than the bound leaves them.
    public boolean isOverrun() {
        return suppressedBytes > roomMax;
    }

    private long limit() {
        return Math.max(0, Math.min(bytesMax, roomMax - suppressedBytes));
    }

    boolean isOff() {
        return limit() == 0;
    }

    /// Has stores give up what can go without a trace, until all fits.
    ///
    /// @param writer null if no change is to go on instead
    /// @return false if it does not fit yet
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
