package moldau.streams.engine.store;

import static moldau.streams.engine.store.PackedPages.NOWHERE;

import java.util.Arrays;
import moldau.wire.Varint;

/// A map that packs keys and values into a few large byte arrays, in the order of their last put. As objects, entries
/// would need three times the memory, and each young garbage collection would copy the new ones.
///
/// ```
/// u8 marks, varint key's length, varint value's length + 1 (0: null), varint note's length, key, value, note
/// ```
///
/// A note is extra data of the caller. A replaced or removed entry occupies space until it is the oldest or the map is
/// [compacted][#compact]. Accessors read the current entry, which is the one last found, put or visited. This class is
/// not thread-safe.
final class PackedEntries {
    /// The flag of a removed or replaced entry. The other flag bits are free for the caller.
    private static final int GONE = 0x80;
    private static final long ODD = 0x9E3779B97F4A7C15L;
    /// A varying seed prevents deliberate hash collisions. No iteration order depends on it.
    private static final long SEED = System.nanoTime() * ODD;

    private final PackedPages pages = new PackedPages();
    private final PackedSlots slots = new PackedSlots();
    private final int suffixBytes;
    private int last = NOWHERE;
    private long waste;
    /// This field and the following ones describe the current entry.
    private int position;
    private byte[] page;
    private int start;
    private int keyAt;
    private int valueAt;
    private boolean hasValue;
    private int noteAt;
    private int end;
    /// The hash table slot that the last search found, or -1.
    private int slot = -1;
    private int hash;

    /// @param suffixBytes how many trailing key bytes are not hashed, so that [#findRelative] can find all keys that
    ///     differ only in them
    PackedEntries(int suffixBytes) {
        this.suffixBytes = suffixBytes;
    }

    int count() {
        return slots.count();
    }

    /// Returns the memory in use, including that of removed entries.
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

    /// Moves the cursor to the entry of a key.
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

    /// Moves the cursor to the first or next entry whose key is `prefix` plus a suffix, in no particular order.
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

    /// Moves the cursor to the entry at a position.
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

    /// Returns the position of the oldest entry, which may be a removed one, or [PackedPages#NOWHERE].
    int first() {
        return pages.first();
    }

    int last() {
        return last;
    }

    /// Returns the position of the entry after the current one.
    int next() {
        return pages.after(position, end - start);
    }

    int position() {
        return position;
    }

    /// Whether the current entry has been removed or replaced.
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

    /// Reads the `long` that starts this many bytes before the end of the current key.
    long numberInKey(int bytesFromEnd) {
        return Longs.at(page, valueAt - bytesFromEnd);
    }

    boolean hasValue() {
        return hasValue;
    }

    byte[] value() {
        return hasValue ? Arrays.copyOfRange(page, valueAt, noteAt) : null;
    }

    /// Returns the array that holds the current entry. With the offsets below, callers can read it without copying.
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

    /// Appends an entry for the key that was just passed to [#find], and replaces any existing entry.
    ///
    /// @param value may be null, which is stored as such
    /// @param mayOverwrite whether the replaced entry may be overwritten in place if it is the last one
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

    /// Writes the header of the last entry, and moves the cursor to it.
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

    private int currentSlot() {
        return slots.of(hash(page, keyAt, valueAt - suffixBytes), position);
    }

    /// Removes the current entry. Its bytes are reclaimed later.
    void remove() {
        slots.remove(currentSlot());
        abandon();
    }

    /// Reclaims the bytes of the first entry, which must be the current entry and already removed.
    void giveBack() {
        assert position == first() && isGone() : "only waste at the beginning can be given back";
        if (position == last) last = NOWHERE;
        waste -= end - start;
        pages.giveBack(end - start);
    }

    /// Reclaims the bytes of all removed entries. The others keep their order, but change their positions.
    ///
    /// @param noted the flag of the entries that keep their notes; other notes are dropped
    /// @return the position of the first entry with that flag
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
        int its = currentSlot();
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
