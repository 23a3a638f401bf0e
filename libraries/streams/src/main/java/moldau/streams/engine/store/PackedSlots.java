package moldau.streams.engine.store;

/// The hash index of a [PackedEntries]. It uses linear probing, and each slot packs a hash and a position into a
/// `long`.
final class PackedSlots {
    /// The average size of the table per entry.
    static final int SLOT_BYTES = 16;
    private static final int SLOTS_MIN = 8;

    private long[] slots = new long[SLOTS_MIN];
    private int count;

    int count() {
        return count;
    }

    /// The first slot that has this hash; -1 if none has.
    int first(int hash) {
        return from(hash, hash);
    }

    /// Returns the next slot with this hash after `slot`, or -1.
    int next(int hash, int slot) {
        return from(hash, slot + 1);
    }

    private int from(int hash, int start) {
        long[] table = slots;
        for (int slot = start & table.length - 1; table[slot] != 0; slot = slot + 1 & table.length - 1) {
            if (hash(table[slot]) == hash) return slot;
        }
        return -1;
    }

    /// Returns the slot of an entry, which must exist.
    int of(int hash, int position) {
        int slot = first(hash);
        while (position(slot) != position) slot = next(hash, slot);
        return slot;
    }

    private static int hash(long content) {
        return (int) (content >>> 32);
    }

    private static long content(int hash, int position) {
        assert position != 0 : "an empty slot has that position";
        return (long) hash << 32 | Integer.toUnsignedLong(position);
    }

    int position(int slot) {
        return (int) slots[slot];
    }

    void move(int slot, int position) {
        slots[slot] = content(hash(slots[slot]), position);
    }

    void add(int hash, int position) {
        if (++count > slots.length / 4 * 3) resize(slots.length * 2);
        place(content(hash, position));
    }

    private void place(long content) {
        int slot = hash(content) & slots.length - 1;
        while (slots[slot] != 0) slot = slot + 1 & slots.length - 1;
        slots[slot] = content;
    }

    /// Empties a slot and shifts later entries back, so that no probe sequence ends at the gap.
    void remove(int slot) {
        int mask = slots.length - 1;
        int gap = slot;
        for (int at = slot + 1 & mask; slots[at] != 0; at = at + 1 & mask) {
            if ((at - hash(slots[at]) & mask) < (at - gap & mask)) continue;
            slots[gap] = slots[at];
            gap = at;
        }
        slots[gap] = 0;
        if (--count < slots.length / 8 && slots.length > SLOTS_MIN) resize(slots.length / 2);
    }

    private void resize(int length) {
        long[] before = slots;
        slots = new long[length];
        for (long each : before) if (each != 0) place(each);
    }

    void clear() {
        slots = new long[SLOTS_MIN];
        count = 0;
    }
}
