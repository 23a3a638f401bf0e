package moldau.records.format;

import java.util.Arrays;

/// The bytes of a value while it is encoded, with the spellings of numbers that Avro and Protobuf share. Unlike their
/// libraries' streams, it can take back a union's branch that did not fit, and put a length before what it has written.
public final class EncodedBytes {
    private static final int FIRST_BYTES = 160;
    private static final int VARINT_BYTES_MAX = 10;

    private byte[] bytes = new byte[FIRST_BYTES];
    private int size;

    public int size() {
        return size;
    }

    /// Takes back everything from this position on.
    public void truncate(int position) {
        size = position;
    }

    /// Returns a copy of everything from this position on.
    public byte[] from(int position) {
        return Arrays.copyOfRange(bytes, position, size);
    }

    public void varint(long number) {
        reserve(VARINT_BYTES_MAX);
        size = varintAt(size, number);
    }

    private int varintAt(int position, long number) {
        int at = position;
        long rest = number;
        for (; (rest & ~0x7fL) != 0; rest >>>= 7) bytes[at++] = (byte) (rest | 0x80);
        bytes[at] = (byte) rest;
        return at + 1;
    }

    public void zigzag(long number) {
        varint(number << 1 ^ number >> 63);
    }

    public void fixed32(int bits) {
        fixed(bits, Integer.BYTES);
    }

    public void fixed64(long bits) {
        fixed(bits, Long.BYTES);
    }

    private void fixed(long bits, int width) {
        reserve(width);
        for (int i = 0; i < width; i++) bytes[size + i] = (byte) (bits >> Byte.SIZE * i);
        size += width;
    }

    public void put(byte[] more) {
        reserve(more.length);
        System.arraycopy(more, 0, bytes, size, more.length);
        size += more.length;
    }

    /// Inserts at this position, as a varint, the number of bytes that follow it.
    public void insertLength(int position) {
        int length = size - position;
        int width = Math.ceilDiv(Integer.SIZE - Integer.numberOfLeadingZeros(length | 1), 7);
        reserve(width);
        System.arraycopy(bytes, position, bytes, position + width, length);
        varintAt(position, length);
        size += width;
    }

    private void reserve(int more) {
        if (more > bytes.length - size) bytes = Arrays.copyOf(bytes, Math.max(size + more, 2 * bytes.length));
    }
}
