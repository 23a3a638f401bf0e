package moldau.test;

import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.LongConsumer;
import java.util.function.LongSupplier;

/// The bytes of a file in memory, in pages: growing copies nothing, and what was never written takes no room.
final class MemoryContent implements MemoryDisk.Entry {
    private static final int PAGE_BYTES = 8 * 1024;
    private static final byte[] HOLE = new byte[PAGE_BYTES];

    private final TreeMap<Long, byte[]> pages = new TreeMap<>();
    private final LongSupplier wallMs;
    private LongConsumer charge;
    private long size;
    private long modifiedWallMs;

    /// @param charge is called with each allocation in bytes and may throw to refuse it; a negative number frees bytes
    MemoryContent(LongConsumer charge, LongSupplier wallMs) {
        this.charge = charge;
        this.wallMs = wallMs;
        this.modifiedWallMs = wallMs.getAsLong();
    }

    synchronized long size() {
        return size;
    }

    synchronized long modifiedWallMs() {
        return modifiedWallMs;
    }

    synchronized void write(long position, ByteBuffer bytes) {
        modifiedWallMs = wallMs.getAsLong();
        long at = position;
        while (bytes.hasRemaining()) {
            int within = (int) (at % PAGE_BYTES);
            int count = Math.min(bytes.remaining(), PAGE_BYTES - within);
            bytes.get(pages.computeIfAbsent(at / PAGE_BYTES, _ -> newPage()), within, count);
            at += count;
            size = Math.max(size, at);
        }
    }

    synchronized int read(long position, ByteBuffer into) {
        long at = position;
        while (into.hasRemaining() && at < size) {
            int within = (int) (at % PAGE_BYTES);
            int count = (int) Math.min(size - at, Math.min(into.remaining(), PAGE_BYTES - within));
            into.put(pages.getOrDefault(at / PAGE_BYTES, HOLE), within, count);
            at += count;
        }
        return (int) (at - position);
    }

    synchronized void truncate(long to) {
        if (to >= size) return;
        SortedMap<Long, byte[]> behind = pages.tailMap(Math.ceilDiv(to, PAGE_BYTES));
        charge.accept((long) -PAGE_BYTES * behind.size());
        behind.clear();
        byte[] last = pages.get(to / PAGE_BYTES);
        if (last != null) Arrays.fill(last, (int) (to % PAGE_BYTES), PAGE_BYTES, (byte) 0);
        size = to;
        modifiedWallMs = wallMs.getAsLong();
    }

    synchronized void extend(long to) {
        size = Math.max(size, to);
    }

    /// Stops counting a deleted file against the disk's capacity. Open handles keep working.
    synchronized void deleted() {
        charge.accept((long) -PAGE_BYTES * pages.size());
        charge = _ -> {};
    }

    private byte[] newPage() {
        charge.accept(PAGE_BYTES);
        return new byte[PAGE_BYTES];
    }
}
