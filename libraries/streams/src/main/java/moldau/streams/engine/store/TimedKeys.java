package moldau.streams.engine.store;

import java.util.Arrays;
import java.util.concurrent.ThreadLocalRandom;

/// An intrusive hash table: each key is its own chain node. That saves two objects per key, of which there may be
/// millions.
final class TimedKeys {
    /// A random seed prevents deliberate hash collisions, because keys come from untrusted input.
    private final long seed = ThreadLocalRandom.current().nextLong();

    private TimedKey[] places = new TimedKey[16];
    private int size;

    /// Returns the key with these bytes, or null.
    TimedKey find(byte[] bytes) {
        return find(bytes, hash(bytes));
    }

    private TimedKey find(byte[] bytes, int hash) {
        TimedKey key = places[hash & places.length - 1];
        while (key != null && (key.hash != hash || !Arrays.equals(key.bytes, bytes))) key = key.next;
        return key;
    }

    TimedKey findOrAdd(byte[] bytes) {
        int hash = hash(bytes);
        TimedKey key = find(bytes, hash);
        if (key != null) return key;
        if (++size > places.length) grow();
        key = new TimedKey(bytes, hash);
        link(key);
        return key;
    }

    /// Removes a key, if it is still in the table.
    void remove(TimedKey gone) {
        int place = gone.hash & places.length - 1;
        TimedKey before = null;
        for (TimedKey key = places[place]; key != null; before = key, key = key.next) {
            if (key != gone) continue;
            if (before == null) places[place] = key.next;
            else before.next = key.next;
            key.next = null;
            size--;
            return;
        }
    }

    void clear() {
        places = new TimedKey[16];
        size = 0;
    }

    private void link(TimedKey key) {
        int place = key.hash & places.length - 1;
        key.next = places[place];
        places[place] = key;
    }

    private void grow() {
        TimedKey[] before = places;
        places = new TimedKey[before.length * 2];
        for (TimedKey key : before) {
            while (key != null) {
                TimedKey next = key.next;
                link(key);
                key = next;
            }
        }
    }

    private int hash(byte[] bytes) {
        long hash = seed + bytes.length;
        int at = 0;
        for (; at + Long.BYTES <= bytes.length; at += Long.BYTES) hash = mix(hash ^ Longs.at(bytes, at));
        long rest = 0;
        for (; at < bytes.length; at++) rest = rest << 8 | bytes[at] & 0xFF;
        return (int) mix(hash ^ rest);
    }

    private static long mix(long bits) {
        long odd = 0x9E3779B97F4A7C15L;
        return bits * odd ^ Math.unsignedMultiplyHigh(bits, odd);
    }
}
