package moldau.streams.engine.store;

import static moldau.streams.engine.store.PackedPages.NOWHERE;

import java.util.Arrays;

/// Sorts [PackedEntries] approximately. It packs each key's first bytes after the common prefix and the entry's index
/// into a `long`, which sorts many times faster than keys do.
final class PackedOrder {
    private PackedOrder() {}

    /// Returns the positions of all entries, sorted by only the first five or six key bytes after the common prefix.
    static int[] nearlySorted(PackedEntries entries) {
        int[] positions = new int[entries.count()];
        byte[] first = null;
        int same = 0;
        int count = 0;
        for (int at = entries.first(); at != NOWHERE; at = entries.next()) {
            entries.look(at);
            if (entries.isGone()) continue;
            if (first == null) {
                first = entries.key();
                same = first.length;
            }
            positions[count++] = at;
            int differs = Arrays.mismatch(first, 0, same, entries.page(), entries.keyAt(), entries.valueAt());
            if (differs >= 0) same = differs;
        }
        assert count == positions.length : count + " entries are found of " + positions.length;
        long numbers = Long.highestOneBit(count) * 2 - 1;
        long[] order = new long[count];
        for (int i = 0; i < count; i++) {
            entries.look(positions[i]);
            order[i] = (bits(entries, same) & ~numbers | i) ^ Long.MIN_VALUE;
        }
        Arrays.sort(order);
        int[] sorted = new int[count];
        for (int i = 0; i < count; i++) sorted[i] = positions[(int) (order[i] & numbers)];
        return sorted;
    }

    private static long bits(PackedEntries entries, int from) {
        long bits = 0;
        for (int at = entries.keyAt() + from; at < entries.keyAt() + from + Long.BYTES; at++) {
            bits = bits << Byte.SIZE | (at < entries.valueAt() ? entries.page()[at] & 0xFF : 0);
        }
        return bits;
    }
}
