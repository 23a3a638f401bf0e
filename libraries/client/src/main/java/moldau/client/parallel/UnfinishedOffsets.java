package moldau.client.parallel;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Base64;
import java.util.BitSet;
import java.util.Map;
import java.util.NavigableMap;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.zip.CRC32;
import moldau.client.consumer.OffsetAndMetadata;

/// What a commit says of a partition: everything below `end` is done, but for `offsets`.
///
/// The first of them is the committed offset, so that any other consumer skips nothing. The others are in the commit's
/// metadata: [#PREFIX], and in Base64 a checksum, their count, the distance from the first to `end`, and the gaps
/// between them in a Rice code. That code is chosen because its length has a bound which never grows when an offset
/// leaves the set: what [#fits] when a record starts still fits whichever records end first.
///
/// The epochs follow the gaps, where releases that do not know them stop reading.
///
/// @param epochs the leader epochs of these records, by the offset from which each applies. An offset alone does not
///     identify a record, because an unclean election can put another one there.
record UnfinishedOffsets(NavigableSet<Long> offsets, long end, NavigableMap<Long, Integer> epochs) {
    private static final String PREFIX = "parallel1:";
    /// The checksum, the count, the span, and how many low bits of each gap are written as they are.
    private static final int HEADER_BYTES = Integer.BYTES + Integer.BYTES + Long.BYTES + 1;
    private static final int LOW_BITS_MAX = 62;
    /// The metadata characters that one epoch takes at most: a marker bit, an offset and the epoch are 97 bits before
    /// Base64.
    static final int EPOCH_CHARS = 18;

    UnfinishedOffsets(NavigableSet<Long> offsets, long end) {
        this(offsets, end, new TreeMap<>());
    }

    /// Returns a commit whose leader epoch lets the next consumer detect a truncation below `offset`.
    private OffsetAndMetadata commitAt(long offset, String metadata) {
        return new OffsetAndMetadata(
                offset, Optional.ofNullable(epochs.floorEntry(offset)).map(Map.Entry::getValue), metadata);
    }

    /// Returns whether any `count` offsets within `span` can be encoded in `charsMax` characters of metadata.
    static boolean fits(int count, long span, int charsMax) {
        long bitsMax = ((charsMax - PREFIX.length()) * 3L / 4 - HEADER_BYTES) * Byte.SIZE;
        return bits(count, span, lowBits(count, span)) <= bitsMax;
    }

    private static long bits(int count, long span, int lowBits) {
        return count * (lowBits + 1L) + ((span - count) >> lowBits);
    }

    private static int lowBits(int count, long span) {
        int best = 0;
        while (best < LOW_BITS_MAX && bits(count, span, best + 1) < bits(count, span, best)) best++;
        return best;
    }

    /// Encodes the commit. If it does not fit, which happens only after the limit was lowered, the highest offsets
    /// count as unfinished. The finished records of each key therefore remain a prefix of that key's records.
    OffsetAndMetadata toCommit(int charsMax) {
        if (offsets.isEmpty()) return commitAt(end, "");
        long first = offsets.first();
        int count = offsets.size();
        long told = end;
        for (long last : offsets.descendingSet()) {
            if (last < told - 1 && fits(count, told - first, charsMax - epochs.size() * EPOCH_CHARS)) break;
            told = last;
            count--;
        }
        if (count == 0) return commitAt(first, "");
        String text = PREFIX + Base64.getEncoder().withoutPadding().encodeToString(encode(count, told));
        assert text.length() <= charsMax;
        return commitAt(first, text);
    }

    private byte[] encode(int count, long told) {
        long first = offsets.first();
        int lowBits = lowBits(count, told - first);
        var bits = new BitSet();
        int at = 0;
        long before = first;
        for (long each : offsets.subSet(first, false, told, false)) {
            long gap = each - before - 1;
            at += (int) (gap >> lowBits);
            bits.set(at++);
            at = write(bits, at, gap, lowBits);
            before = each;
        }
        for (var each : epochs.headMap(told, true).entrySet()) {
            bits.set(at++);
            at = write(bits, at, each.getKey(), Long.SIZE);
            at = write(bits, at, each.getValue(), Integer.SIZE);
        }
        byte[] gaps = bits.toByteArray();
        ByteBuffer all = ByteBuffer.allocate(HEADER_BYTES + gaps.length)
                .putInt(0).putInt(count).putLong(told - first).put((byte) lowBits).put(gaps);
        return all.putInt(0, checksum(first, all.array())).array();
    }

    /// @return the index of the next bit
    private static int write(BitSet bits, int at, long number, int width) {
        for (int bit = 0; bit < width; bit++) bits.set(at + bit, (number >> bit & 1) == 1);
        return at + width;
    }

    private static long read(BitSet bits, int at, int width) {
        long number = 0;
        for (int bit = 0; bit < width; bit++) if (bits.get(at + bit)) number |= 1L << bit;
        return number;
    }

    /// The checksum includes the committed offset, so that no record is skipped if a tool moves the offset but keeps
    /// the metadata.
    private static int checksum(long first, byte[] all) {
        var sum = new CRC32();
        sum.update(ByteBuffer.allocate(Long.BYTES).putLong(0, first));
        sum.update(all, Integer.BYTES, all.length - Integer.BYTES);
        return (int) sum.getValue();
    }

    /// Decodes a commit. Metadata that is foreign, corrupt or written for another offset is ignored.
    static UnfinishedOffsets of(OffsetAndMetadata commit) {
        UnfinishedOffsets told = decode(commit.offset(), bytesOf(commit.metadata()));
        return told != null ? told : new UnfinishedOffsets(new TreeSet<>(), commit.offset());
    }

    private static byte[] bytesOf(String metadata) {
        if (!metadata.startsWith(PREFIX)) return new byte[0];
        try {
            return Base64.getDecoder().decode(metadata.substring(PREFIX.length()).getBytes(ISO_8859_1));
        } catch (IllegalArgumentException notBase64) {
            return new byte[0];
        }
    }

    private static UnfinishedOffsets decode(long first, byte[] all) {
        ByteBuffer header = ByteBuffer.wrap(all);
        if (all.length < HEADER_BYTES || header.getInt() != checksum(first, all)) return null;
        int count = header.getInt();
        long end = first + header.getLong();
        int lowBits = header.get();
        if (end <= first || lowBits < 0 || lowBits > LOW_BITS_MAX) return null;
        BitSet bits = BitSet.valueOf(Arrays.copyOfRange(all, HEADER_BYTES, all.length));
        var offsets = new TreeSet<Long>();
        offsets.add(first);
        int at = 0;
        while (offsets.size() < count) {
            int mark = bits.nextSetBit(at);
            if (mark < 0) return null;
            long gap = (long) (mark - at) << lowBits | read(bits, mark + 1, lowBits);
            at = mark + 1 + lowBits;
            if (gap < 0 || gap >= end - offsets.last() - 1) return null;
            offsets.add(offsets.last() + gap + 1);
        }
        var epochs = new TreeMap<Long, Integer>();
        for (; bits.get(at); at += 1 + Long.SIZE + Integer.SIZE) {
            epochs.put(read(bits, at + 1, Long.SIZE), (int) read(bits, at + 1 + Long.SIZE, Integer.SIZE));
        }
        return new UnfinishedOffsets(offsets, end, epochs);
    }
}
