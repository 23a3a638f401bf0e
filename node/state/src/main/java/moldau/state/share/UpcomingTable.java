package moldau.state.share;

import java.util.Arrays;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;

/// [UpcomingRecord]s in the order of their times and offsets. They are packed into small sorted arrays, because a tree
/// of objects would take three times the memory.
final class UpcomingTable {
    private static final int TIME = 0;
    private static final int OFFSET = 1;
    private static final int POSITION_AND_BYTES = 2;
    private static final int CHECKSUM = 3;
    private static final int ENTRY_LONGS = 4;
    private static final int BLOCK_ENTRIES_MAX = 32;
    /// An entry with its part of the overhead of a block that is half full.
    private static final int ENTRY_BYTES = 36;
    /// The header of a copy's array, and its entry in a map.
    private static final int COPY_OVERHEAD_BYTES = 64;

    /// Ordered by their first entries. None is empty, and none has spare room.
    private final TreeSet<long[]> blocks = new TreeSet<>((one, other) -> compare(one, 0, other));
    private final Map<Long, byte[]> copies = new TreeMap<>();
    private int size;
    private long heapBytes;
    private long recordBytes;

    static long heapBytes(UpcomingRecord entry) {
        return ENTRY_BYTES + (entry.copy() == null ? 0L : COPY_OVERHEAD_BYTES + entry.copy().length);
    }

    long heapBytes() {
        return heapBytes;
    }

    long recordBytes() {
        return recordBytes;
    }

    int size() {
        return size;
    }

    boolean isEmpty() {
        return size == 0;
    }

    boolean contains(long notBeforeMs, long offset) {
        long[] key = {notBeforeMs, offset};
        long[] block = blocks.floor(key);
        if (block == null) return false;
        int at = firstNotBefore(block, key);
        return at < block.length && compare(block, at, key) == 0;
    }

    /// @param entry is not in the table
    void add(UpcomingRecord entry) {
        long[] packed = pack(entry);
        long[] block = blocks.floor(packed);
        if (block == null) block = blocks.isEmpty() ? new long[0] : blocks.first();
        if (block.length > 0) blocks.remove(block);
        int at = firstNotBefore(block, packed);
        long[] grown = Arrays.copyOf(block, block.length + ENTRY_LONGS);
        System.arraycopy(packed, 0, grown, at, ENTRY_LONGS);
        System.arraycopy(block, at, grown, at + ENTRY_LONGS, block.length - at);
        if (grown.length <= BLOCK_ENTRIES_MAX * ENTRY_LONGS) {
            blocks.add(grown);
        } else {
            int half = BLOCK_ENTRIES_MAX / 2 * ENTRY_LONGS;
            addPart(grown, 0, half);
            addPart(grown, half, grown.length);
        }
        if (entry.copy() != null) copies.put(entry.offset(), entry.copy());
        count(entry, 1);
    }

    long firstNotBeforeMs() {
        return blocks.first()[TIME];
    }

    UpcomingRecord first() {
        return unpack(blocks.first(), 0);
    }

    UpcomingRecord last() {
        return unpack(blocks.last(), blocks.last().length - ENTRY_LONGS);
    }

    void removeFirst() {
        forget(first());
        long[] block = blocks.pollFirst();
        addPart(block, ENTRY_LONGS, block.length);
    }

    void removeLast() {
        forget(last());
        long[] block = blocks.pollLast();
        addPart(block, 0, block.length - ENTRY_LONGS);
    }

    void clear() {
        blocks.clear();
        copies.clear();
        size = 0;
        heapBytes = 0;
        recordBytes = 0;
    }

    private void addPart(long[] block, int from, int to) {
        if (from < to) blocks.add(Arrays.copyOfRange(block, from, to));
    }

    private void forget(UpcomingRecord entry) {
        copies.remove(entry.offset());
        count(entry, -1);
    }

    private void count(UpcomingRecord entry, int sign) {
        size += sign;
        heapBytes += sign * heapBytes(entry);
        recordBytes += (long) sign * entry.recordBytes();
    }

    private static int firstNotBefore(long[] block, long[] key) {
        int at = 0;
        while (at < block.length && compare(block, at, key) < 0) at += ENTRY_LONGS;
        return at;
    }

    private static int compare(long[] block, int at, long[] key) {
        int byTime = Long.compare(block[at + TIME], key[TIME]);
        return byTime != 0 ? byTime : Long.compare(block[at + OFFSET], key[OFFSET]);
    }

    private static long[] pack(UpcomingRecord entry) {
        long[] packed = {entry.notBeforeMs(), entry.offset(), 0, 0};
        if (entry.place() instanceof UpcomingRecord.Place place) {
            packed[POSITION_AND_BYTES] = (long) place.position() << Integer.SIZE | place.bytes();
            packed[CHECKSUM] = place.checksum();
        }
        return packed;
    }

    private UpcomingRecord unpack(long[] block, int at) {
        byte[] copy = copies.get(block[at + OFFSET]);
        long both = block[at + POSITION_AND_BYTES];
        var place = new UpcomingRecord.Place((int) (both >> Integer.SIZE), (int) both, (int) block[at + CHECKSUM]);
        return new UpcomingRecord(block[at + TIME], block[at + OFFSET], copy == null ? place : null, copy);
    }
}
