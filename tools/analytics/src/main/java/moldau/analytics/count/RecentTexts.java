package moldau.analytics.count;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.Arrays;

/// Decodes texts, and returns the same `String` for one that it has seen lately. A report looks up a few thousand
/// pages and sources millions of times, and a string that is used again has its hash code already.
///
/// Threads share it without a lock. An entry is immutable, so a race costs no more than decoding a text twice.
final class RecentTexts {
    private static final int SLOTS = 1 << 13;

    private record Entry(byte[] bytes, String text) {}

    private final Entry[] entries = new Entry[SLOTS];

    String decode(byte[] bytes, int from, int length) {
        int hash = 0;
        for (int i = from; i < from + length; i++) hash = 31 * hash + bytes[i];
        int slot = (hash ^ hash >>> 13) & SLOTS - 1;
        Entry known = entries[slot];
        if (known == null || !Arrays.equals(known.bytes, 0, known.bytes.length, bytes, from, from + length)) {
            known = new Entry(Arrays.copyOfRange(bytes, from, from + length), new String(bytes, from, length, UTF_8));
            entries[slot] = known;
        }
        return known.text;
    }
}
