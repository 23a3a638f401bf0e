package moldau.streams.state;

import java.nio.ByteBuffer;

/// Marks stores whose values consist of a 64-bit timestamp and the value.
public interface TimestampedBytesStore {
    /// Adds the unknown timestamp -1 to a plain value.
    static byte[] convertToTimestampedFormat(byte[] plainValue) {
        if (plainValue == null) return null;
        return ByteBuffer.allocate(8 + plainValue.length).putLong(-1).put(plainValue).array();
    }
}
