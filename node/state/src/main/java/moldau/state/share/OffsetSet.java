package moldau.state.share;

import java.nio.ByteBuffer;
import moldau.base.NotReplayed;
import moldau.base.Replayed;
import moldau.base.fault.Malformed;
import moldau.wire.WireReader;
import moldau.wire.WireWriter;

/// A set of offsets as a bitmap in which equal words in a row are kept once. It costs two bits of heap an offset
/// where members and others alternate at random, and nothing for a long range of either.
///
/// Its stored form has an entry for each word that differs from the word before it:
///
/// ```text
///   unsigned varlong   (words since the last entry) * 4 + kind: 0 no bit is set, 1 all are, 2 the bits follow
///   int64              for kind 2; the lowest bit is the lowest offset
/// ```
public final class OffsetSet {
    /// What [#nextPresent] finds behind the last member.
    static final long NO_MORE = Long.MAX_VALUE;

    private static final int WORD_SHIFT = 6;
    private static final long WORDS_MAX = (Long.MAX_VALUE >> WORD_SHIFT) + 1;
    private static final long ALL_BITS = -1;
    private static final int KIND_BITS = 2;
    private static final int EMPTY_WORD = 0;
    private static final int FULL_WORD = 1;
    private static final int MIXED_WORD = 2;
    /// The typical size of a stored entry: one byte of distance and eight of bits.
    private static final int ENTRY_BYTES = 9;
    private static final int ENTRY_BYTES_MAX = 17;

    /// From the number of a word to its bits.
    @NotReplayed("Its arrays have spare room.")
    private final StepFunction words;
    private long count;

    OffsetSet() {
        this(new StepFunction(0), 0);
    }

    private OffsetSet(StepFunction words, long count) {
        this.words = words;
        this.count = count;
    }

    OffsetSet copy() {
        return new OffsetSet(words.copy(), count);
    }

    boolean isEmpty() {
        return count == 0;
    }

    long count() {
        return count;
    }

    /// How many members there are from `from` to before `to`.
    long count(long from, long to) {
        return from >= to ? 0 : countWords(from >> WORD_SHIFT, to >> WORD_SHIFT) - countBelow(from) + countBelow(to);
    }

    private long countWords(long from, long to) {
        long found = 0;
        for (int step = Math.max(0, words.stepAt(from)); step + 1 < words.size(); step++) {
            if (words.position(step) >= to) break;
            long length = Math.min(to, words.position(step + 1)) - Math.max(from, words.position(step));
            found += length * Long.bitCount(words.value(step));
        }
        return found;
    }

    /// The members in the word of `offset` that are lower than `offset`. A shift uses only the low six bits.
    private int countBelow(long offset) {
        return Long.bitCount(wordOf(offset) & ~(ALL_BITS << offset));
    }

    private long wordOf(long offset) {
        return words.value(words.stepAt(offset >> WORD_SHIFT));
    }

    boolean contains(long offset) {
        return (wordOf(offset) >>> offset & 1) != 0;
    }

    /// The first offset from `from` on that is no member.
    long nextAbsent(long from) {
        return next(from, ALL_BITS);
    }

    /// The first member from `from` on; [#NO_MORE] if there is none.
    long nextPresent(long from) {
        return next(from, 0);
    }

    /// The first offset from `from` on whose bit differs from the bits of `unwanted`.
    private long next(long from, long unwanted) {
        long word = from >> WORD_SHIFT;
        int step = words.stepAt(word);
        long found = (words.value(step) ^ unwanted) & ALL_BITS << from;
        while (found == 0) {
            boolean isLast = step + 1 == words.size();
            if (words.value(step) != unwanted) word++;
            else if (isLast) return NO_MORE;
            else word = words.position(step + 1);
            if (!isLast && word == words.position(step + 1)) step++;
            found = words.value(step) ^ unwanted;
        }
        return word < WORDS_MAX ? (word << WORD_SHIFT) + Long.numberOfTrailingZeros(found) : NO_MORE;
    }

    /// The offset behind the last member; 0 without members.
    long end() {
        int last = words.size() - 1;
        return last < 0 ? 0 : (words.position(last) << WORD_SHIFT) - Long.numberOfLeadingZeros(words.value(last - 1));
    }

    /// Adds the offsets from `first` to `last`, inclusive.
    void add(long first, long last) {
        assert 0 <= first && first <= last : first + ", " + last;
        long firstWord = first >> WORD_SHIFT;
        long lastWord = last >> WORD_SHIFT;
        long fromFirst = ALL_BITS << first;
        long upToLast = ALL_BITS >>> ~last;
        count += last - first + 1 - count(first, last + 1);
        if (firstWord == lastWord) {
            words.fill(firstWord, firstWord + 1, wordOf(first) | fromFirst & upToLast);
            return;
        }
        words.fill(firstWord, firstWord + 1, wordOf(first) | fromFirst);
        words.fill(firstWord + 1, lastWord, ALL_BITS);
        words.fill(lastWord, lastWord + 1, wordOf(last) | upToLast);
    }

    void removeBelow(long offset) {
        long removed = count(0, offset);
        if (removed == 0) return;
        count -= removed;
        long word = offset >> WORD_SHIFT;
        words.fill(word, word + 1, wordOf(offset) & ALL_BITS << offset);
        words.clearBefore(word);
    }

    void removeFrom(long offset) {
        if (offset >= end()) return;
        long word = offset >> WORD_SHIFT;
        long endWord = words.position(words.size() - 1);
        count = count(0, offset);
        words.fill(word, word + 1, wordOf(offset) & ~(ALL_BITS << offset));
        words.fill(word + 1, endWord, 0);
    }

    /// How many unbroken ranges the members form.
    long rangeCount() {
        long ranges = 0;
        for (int step = 0; step + 1 < words.size(); step++) {
            long bits = words.value(step);
            long repeats = words.position(step + 1) - words.position(step) - 1;
            ranges += beginnings(bits, words.value(step - 1)) + repeats * beginnings(bits, bits);
        }
        return ranges;
    }

    private static int beginnings(long bits, long bitsBefore) {
        return Long.bitCount(bits & ~(bits << 1 | bitsBefore >>> Long.SIZE - 1));
    }

    long heapBytes() {
        return words.heapBytes();
    }

    /// About how long [#toBytes] is, without the work of finding out.
    long storedBytes() {
        return (long) ENTRY_BYTES * words.size();
    }

    @Replayed
    public byte[] toBytes() {
        return toBytes(Integer.MAX_VALUE);
    }

    /// The stored form of as many of the lowest members as fit into `bytesMax`.
    byte[] toBytes(int bytesMax) {
        if (isEmpty()) return WireReader.NO_BYTES;
        var out = new WireWriter().begin();
        long before = 0;
        for (int step = 0; step < words.size(); step++) {
            // The last entry is always an empty word, which ends the set.
            boolean isLast = out.size() + 2 * ENTRY_BYTES_MAX > bytesMax;
            long bits = isLast ? 0 : words.value(step);
            int kind = bits == 0 ? EMPTY_WORD : bits == ALL_BITS ? FULL_WORD : MIXED_WORD;
            out.uvarlong(words.position(step) - before << KIND_BITS | kind);
            if (kind == MIXED_WORD) out.int64(bits);
            if (isLast) break;
            before = words.position(step);
        }
        return out.toBytes();
    }

    /// @throws Malformed if `bytes` are not the stored form of a set
    public static OffsetSet of(byte[] bytes) {
        var words = new StepFunction(0);
        long word = 0;
        for (var in = new WireReader(ByteBuffer.wrap(bytes)); in.remaining() > 0; ) {
            long entry = in.uvarlong();
            long distance = entry >>> KIND_BITS;
            word += distance;
            if (word >= WORDS_MAX || distance == 0 && words.size() > 0) throw new Malformed("bitmap word " + word);
            long bits = switch ((int) entry & (1 << KIND_BITS) - 1) {
                case EMPTY_WORD -> 0;
                case FULL_WORD -> ALL_BITS;
                case MIXED_WORD -> in.int64();
                default -> throw new Malformed("a bitmap entry of an unknown kind");
            };
            words.value(words.split(word), bits);
        }
        if (words.value(words.size() - 1) != 0) throw new Malformed("a bitmap without an end");
        words.join(0, words.size() - 1);
        var set = new OffsetSet(words, 0);
        set.count = set.countWords(0, WORDS_MAX);
        return set;
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof OffsetSet it && words.equals(it.words);
    }

    @Override
    public int hashCode() {
        return words.hashCode();
    }

    @Override
    public String toString() {
        return count + " offsets";
    }
}
