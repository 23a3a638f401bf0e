package moldau.streams.engine.store;

import static moldau.streams.engine.store.PackedPages.NOWHERE;

import java.util.Arrays;
import moldau.wire.Varint;

/// Keys and values as bytes in a few large arrays, in the order in which they were last put. As objects, each entry
/// would take three times the room, and every young collection would copy those that have come since the one before.
///
/// ```
/// u8 marks, varint key's length, varint value's length + 1 (0: null), varint note's length, key, value, note
/// ```
///
/// An entry that is replaced or removed stays as waste, until it is the first or all are [compacted][#compact]. One
/// entry is in hand at a time: the one that was last found, put or looked at. Not for several threads at once.
final class PackedEntries {
    /// The other bits of the marks are the user's.
    private static final int GONE = 0x80;
    private static final long ODD = 0x9E3779B97F4A7C15L;
    /// So that nobody can choose keys with one hash. No order depends on it.
    private static final long SEED = System.nanoTime() * ODD;

    private final PackedPages pages = new PackedPages();
    private final PackedSlots slots = new PackedSlots();
    private final int suffixBytes;
    private int last = NOWHERE;
    private long waste;
    /// Of the entry in hand.
    private int position;
    private byte[] page;
    private int start;
    private int keyAt;
    private int valueAt;
    private boolean hasValue;
    private int noteAt;
    private int end;
    /// What the last search came to; -1 if to nothing.
    private int slot = -1;
    private int hash;

    /// @param suffixBytes keys that differ only in so many of their last bytes are relatives, and found together
    PackedEntries(int suffixBytes) {
        this.suffixBytes = suffixBytes;
    }

    int count() {
        return slots.count();
    }

    /// What all take, with the waste.
    long bytes() {
        return pages.bytes() + (long) slots.count() * PackedSlots.SLOT_BYTES;
    }

    long waste() {
        return waste;
    }

    boolean isCrowded() {
        return pages.isCrowded();
    }

    private static int hash(byte[] bytes, int from, int to) {
        long hash = SEED + (to - from);
        int at = from;
        for (; at + Long.BYTES <= to; at += Long.BYTES) hash = mix(hash ^ Longs.at(bytes, at));
        long rest = 0;
        for (; at < to; at++) rest = rest << Byte.SIZE | bytes[at] & 0xFF;
        return (int) mix(mix(hash ^ rest));
    }

    private static long mix(long bits) {
        return bits * ODD ^ Math.unsignedMultiplyHigh(bits, ODD);
    }

    /// Takes the entry of a key in hand.
    ///
    /// @return false if there is none
    boolean find(byte[] key) {
        hash = hash(key, 0, key.length - suffixBytes);
        for (slot = slots.first(hash); slot >= 0; slot = slots.next(hash, slot)) {
            look(slots.position(slot));
            if (Arrays.equals(page, keyAt, valueAt, key, 0, key.length)) return true;
        }
        return false;
    }

    /// Takes in hand the first, or the next, of the entries whose keys are this and a suffix. They have no order.
    ///
    /// @return false if there is none
    boolean findRelative(byte[] prefix, boolean isFirst) {
        if (isFirst) hash = hash(prefix, 0, prefix.length);
        for (slot = isFirst ? slots.first(hash) : slots.next(hash, slot); slot >= 0; slot = slots.next(hash, slot)) {
            look(slots.position(slot));
            if (Arrays.equals(page, keyAt, valueAt - suffixBytes, prefix, 0, prefix.length)) return true;
        }
        return false;
    }

    /// Takes in hand what lies at a position.
    void look(int at) {
        position = at;
        page = pages.page(at);
        start = PackedPages.place(at);
        end = start + 1;
        int keyLength = readLength();
        int valueLength = readLength() - 1;
        int noteLength = readLength();
        hasValue = valueLength >= 0;
        keyAt = end;
        valueAt = keyAt + keyLength;
        noteAt = valueAt + Math.max(0, valueLength);
        end = noteAt + noteLength;
    }

    private int readLength() {
        int length = 0;
        for (int shift = 0; ; shift += 7) {
            byte next = page[end++];
            length |= (next & 0x7F) << shift;
            if (next >= 0) return length;
        }
    }

    private void writeLength(int length) {
        int rest = length;
        for (; rest > 0x7F; rest >>>= 7) page[end++] = (byte) (rest | 0x80);
        page[end++] = (byte) rest;
    }

    /// Positions in the order of the entries, waste too; [PackedPages#NOWHERE] if there is none.
    int first() {
        return pages.first();
    }

    int last() {
        return last;
    }

    /// The position after the entry in hand.
    int next() {
        return pages.after(position, end - start);
    }

    int position() {
        return position;
    }

    /// Whether the entry in hand is waste.
    boolean isGone() {
        return (page[start] & GONE) != 0;
    }

    int marks() {
        return page[start] & GONE - 1;
    }

    void marks(int marks) {
        assert marks < GONE && !isGone() : marks;
        page[start] = (byte) marks;
    }

    byte[] key() {
        return Arrays.copyOfRange(page, keyAt, valueAt);
    }

    /// The number that begins so many bytes before the end of the key.
    long numberInKey(int bytesFromEnd) {
        return Longs.at(page, valueAt - bytesFromEnd);
    }

    boolean hasValue() {
        return hasValue;
    }

    byte[] value() {
        return hasValue ? Arrays.copyOfRange(page, valueAt, noteAt) : null;
    }

    /// Of the entry in hand, for those who read it where it lies: the array, and where its parts begin and end.
    byte[] page() {
        return page;
    }

    int keyAt() {
        return keyAt;
    }

    int valueAt() {
        return valueAt;
    }

    int noteAt() {
        return noteAt;
    }

    int noteLength() {
        return end - noteAt;
    }

    /// Puts the entry of the key that was just [looked for][#find], as the last of all.
    ///
    /// @param value null is a value, too
    /// @param mayOverwrite whether it may take the place of the one it replaces, if that is the last
    void put(byte[] key, byte[] value, byte[] note, int noteLength, int marks, boolean mayOverwrite) {
        int valueLength = value == null ? -1 : value.length;
        int length = length(key.length, valueLength, noteLength);
        if (slot < 0) {
            last = pages.take(length);
            slots.add(hash, last);
        } else if (!mayOverwrite || position != last || !pages.retake(last, length)) {
            abandon();
            last = pages.take(length);
            slots.move(slot, last);
        }
        begin(marks, key.length, valueLength, noteLength);
        System.arraycopy(key, 0, page, keyAt, key.length);
        if (value != null) System.arraycopy(value, 0, page, valueAt, valueLength);
        if (noteLength > 0) System.arraycopy(note, 0, page, noteAt, noteLength);
    }

    private static int length(int keyLength, int valueLength, int noteLength) {
        return 1 + Varint.size(keyLength) + Varint.size(valueLength + 1) + Varint.size(noteLength) + keyLength
                + Math.max(0, valueLength) + noteLength;
    }

    /// Writes the head of the last entry, and has it in hand.
    private void begin(int marks, int keyLength, int valueLength, int noteLength) {
        page = pages.page(last);
        end = PackedPages.place(last);
        page[end++] = (byte) marks;
        writeLength(keyLength);
        writeLength(valueLength + 1);
        writeLength(noteLength);
        look(last);
    }

    private void abandon() {
        assert !isGone() : "an entry goes twice";
        page[start] |= (byte) GONE;
        waste += end - start;
    }

    private int slotInHand() {
        return slots.of(hash(page, keyAt, valueAt - suffixBytes), position);
    }

    /// Makes waste of the entry in hand.
    void remove() {
        slots.remove(slotInHand());
        abandon();
    }

    /// Gives back the room of the first entry, which is in hand and waste.
    void giveBack() {
        assert position == first() && isGone() : "only waste at the beginning can be given back";
        if (position == last) last = NOWHERE;
        waste -= end - start;
        pages.giveBack(end - start);
    }

    /// Gives back all waste. Entries keep their order, and get other positions.
    ///
    /// @param noted the mark of entries that keep their notes
    /// @return the position of the first of those
    int compact(int noted) {
        int firstNoted = NOWHERE;
        int until = last;
        for (boolean isDone = until == NOWHERE; !isDone; ) {
            look(first());
            isDone = position == until;
            if (!isGone()) {
                boolean isNoted = (marks() & noted) != 0;
                moveToEnd(isNoted ? end - noteAt : 0);
                if (isNoted && firstNoted == NOWHERE) firstNoted = last;
                look(first());
            }
            giveBack();
        }
        assert waste == 0 : waste + " bytes of waste are left";
        return firstNoted;
    }

    private void moveToEnd(int noteLength) {
        byte[] from = page;
        int fromAt = keyAt;
        int marks = marks();
        int keyLength = valueAt - keyAt;
        int valueLength = hasValue ? noteAt - valueAt : -1;
        int its = slotInHand();
        abandon();
        last = pages.take(length(keyLength, valueLength, noteLength));
        slots.move(its, last);
        begin(marks, keyLength, valueLength, noteLength);
        System.arraycopy(from, fromAt, page, keyAt, end - keyAt);
    }

    void clear() {
        pages.clear();
        slots.clear();
        last = NOWHERE;
        waste = 0;
        page = null;
    }
}
