package moldau.state.share;

import java.util.function.LongConsumer;
import java.util.function.LongPredicate;

/// For each key, the first and the last offset of its unfinished records. It is a hash table with linear probing in
/// one array, because a map of boxed numbers would take three times the memory.
final class KeyTable {
    /// The first offset of a key that is not in the table.
    static final long ABSENT = -1;

    private static final int SLOT_LONGS = 3;
    private static final int SLOTS_MIN = 8;
    /// What a key costs just after the table has grown.
    private static final int KEY_BYTES = 64;
    private static final long SPREAD = 0x9e3779b97f4a7c15L;

    /// Key, first offset and last offset by turns. A free slot has [RecordTraits#NO_KEY].
    private long[] slots = new long[SLOTS_MIN * SLOT_LONGS];
    private int size;

    long first(long key) {
        int at = find(key);
        return slots[at] == key ? slots[at + 1] : ABSENT;
    }

    /// @param key is in the table
    long last(long key) {
        return slots[find(key) + 2];
    }

    void put(long key, long first, long last) {
        assert key != RecordTraits.NO_KEY;
        int at = find(key);
        if (slots[at] != key) size++;
        slots[at] = key;
        slots[at + 1] = first;
        slots[at + 2] = last;
        if (size > capacity() / 4 * 3) resize(2 * capacity());
    }

    /// @param key is in the table
    void remove(long key) {
        int free = find(key);
        assert slots[free] == key : key;
        // Later keys of the same cluster move up, so that no search ends at the free slot before it has found them.
        for (int at = after(free); slots[at] != RecordTraits.NO_KEY; at = after(at)) {
            if (Math.floorMod(at - home(slots[at]), slots.length) < Math.floorMod(at - free, slots.length)) continue;
            System.arraycopy(slots, at, slots, free, SLOT_LONGS);
            free = at;
        }
        slots[free] = RecordTraits.NO_KEY;
        size--;
        if (capacity() > SLOTS_MIN && size < capacity() / 4) resize(capacity() / 2);
    }

    /// Names the keys whose first offsets pass a test.
    void forEachKey(LongPredicate ofFirst, LongConsumer found) {
        for (int at = 0; at < slots.length; at += SLOT_LONGS) {
            if (slots[at] != RecordTraits.NO_KEY && ofFirst.test(slots[at + 1])) found.accept(slots[at]);
        }
    }

    /// It counts the next growth in advance, so that doubling does not leap over a budget.
    long heapBytes() {
        return Math.max((long) KEY_BYTES * size, (long) Long.BYTES * slots.length);
    }

    /// The slot of `key`, or the free slot where it would be put.
    private int find(long key) {
        int at = home(key);
        while (slots[at] != key && slots[at] != RecordTraits.NO_KEY) at = after(at);
        return at;
    }

    private int home(long key) {
        return ((int) (key * SPREAD >>> Integer.SIZE) & capacity() - 1) * SLOT_LONGS;
    }

    private int after(int at) {
        return at + SLOT_LONGS == slots.length ? 0 : at + SLOT_LONGS;
    }

    private int capacity() {
        return slots.length / SLOT_LONGS;
    }

    private void resize(int capacity) {
        long[] old = slots;
        slots = new long[capacity * SLOT_LONGS];
        for (int at = 0; at < old.length; at += SLOT_LONGS) {
            if (old[at] != RecordTraits.NO_KEY) System.arraycopy(old, at, slots, find(old[at]), SLOT_LONGS);
        }
    }
}
