package moldau.client.common.utils;

import java.io.Serializable;
import java.util.Arrays;
import java.util.Comparator;

/// A byte array that can be a key of maps and stores. Instances are equal if their contents are, and are ordered by
/// unsigned bytes. The array is not copied and must not be changed.
public class Bytes implements Comparable<Bytes> {
    public static final byte[] EMPTY = {};

    /// Orders arrays byte for byte, each byte an unsigned number; a prefix comes first.
    public static final ByteArrayComparator BYTES_LEXICO_COMPARATOR = new Lexicographic();

    private static final char[] HEX = "0123456789ABCDEF".toCharArray();

    private final byte[] bytes;
    private int hashCode;

    /// Wraps an array. Null stays null.
    public static Bytes wrap(byte[] bytes) {
        return bytes == null ? null : new Bytes(bytes);
    }

    public Bytes(byte[] bytes) {
        this.bytes = bytes;
    }

    public byte[] get() {
        return bytes;
    }

    /// The next greater value of the same length.
    ///
    /// @throws IndexOutOfBoundsException if there is none
    public static Bytes increment(Bytes input) throws IndexOutOfBoundsException {
        byte[] next = input.get().clone();
        for (int i = next.length - 1; i >= 0; i--) {
            if (++next[i] != 0) return new Bytes(next);
        }
        throw new IndexOutOfBoundsException("No value of " + next.length + " bytes is greater than " + input + ".");
    }

    @Override
    public int hashCode() {
        if (hashCode == 0) {
            // Keys that differ in a few digits would share buckets of a hash table.
            hashCode = Arrays.hashCode(bytes) * 0x9E3779B9;
        }
        return hashCode;
    }

    @Override
    public boolean equals(Object other) {
        return this == other || other instanceof Bytes others && Arrays.equals(bytes, others.bytes);
    }

    @Override
    public int compareTo(Bytes other) {
        return Arrays.compareUnsigned(bytes, other.bytes);
    }

    /// Readable characters as they are, all others as a backslash, `x` and two hexadecimal digits.
    @Override
    public String toString() {
        if (bytes == null) {
            return "null";
        }
        StringBuilder text = new StringBuilder(bytes.length);
        for (byte each : bytes) {
            if (each >= ' ' && each <= '~' && each != '\\') {
                text.append((char) each);
            } else {
                text.append("\\x").append(HEX[each >> 4 & 15]).append(HEX[each & 15]);
            }
        }
        return text.toString();
    }

    /// A comparator that also takes parts of arrays.
    public interface ByteArrayComparator extends Comparator<byte[]>, Serializable {
        int compare(
                byte[] buffer1, int offset1, int length1,
                byte[] buffer2, int offset2, int length2);
    }

    private static final class Lexicographic implements ByteArrayComparator {
        private static final long serialVersionUID = 1L;

        @Override
        public int compare(byte[] one, byte[] other) {
            return Arrays.compareUnsigned(one, other);
        }

        @Override
        public int compare(
                byte[] buffer1, int offset1, int length1,
                byte[] buffer2, int offset2, int length2) {
            return Arrays.compareUnsigned(
                    buffer1, offset1, offset1 + length1, buffer2, offset2, offset2 + length2);
        }
    }
}
