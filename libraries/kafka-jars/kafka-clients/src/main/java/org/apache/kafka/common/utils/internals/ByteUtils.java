package org.apache.kafka.common.utils.internals;

import java.nio.ByteBuffer;

/// Integers of variable length, in which Confluent's Protobuf serializers write which message of a schema a record is.
public class ByteUtils {
    private static final int BITS_PER_BYTE = 7;
    private static final int PAYLOAD = 0x7f;
    private static final int CONTINUES = 0x80;

    protected ByteUtils() {}

    /// @throws IllegalArgumentException if the number does not end within five bytes
    public static int readVarint(ByteBuffer buffer) {
        int zigzag = readUnsignedVarint(buffer);
        return zigzag >>> 1 ^ -(zigzag & 1);
    }

    /// @throws IllegalArgumentException if the number does not end within five bytes
    public static int readUnsignedVarint(ByteBuffer buffer) {
        int value = 0;
        for (int shift = 0; shift < Integer.SIZE; shift += BITS_PER_BYTE) {
            byte next = buffer.get();
            value |= (next & PAYLOAD) << shift;
            if ((next & CONTINUES) == 0) return value;
        }
        throw new IllegalArgumentException("A variable-length integer is longer than five bytes.");
    }

    public static void writeVarint(int value, ByteBuffer buffer) {
        writeUnsignedVarint(zigzag(value), buffer);
    }

    public static void writeUnsignedVarint(int value, ByteBuffer buffer) {
        int rest = value;
        for (; (rest & ~PAYLOAD) != 0; rest >>>= BITS_PER_BYTE) buffer.put((byte) (rest | CONTINUES));
        buffer.put((byte) rest);
    }

    public static int sizeOfVarint(int value) {
        return sizeOfUnsignedVarint(zigzag(value));
    }

    public static int sizeOfUnsignedVarint(int value) {
        return (Integer.SIZE - 1 - Integer.numberOfLeadingZeros(value | 1)) / BITS_PER_BYTE + 1;
    }

    private static int zigzag(int value) {
        return value << 1 ^ value >> Integer.SIZE - 1;
    }
}
