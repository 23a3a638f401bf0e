package moldau.streams.state;

import java.nio.ByteBuffer;

/// Marks stores whose values are `i64 timestamp, value`.
public interface TimestampedBytesStore {
    /// Puts an unknown timestamp (-1) before a plain value.
    static byte[] convertToTimestampedFormat(byte[] plainValue) {
        if (plainValue == null) return null;
        return ByteBuffer.allocate(8 + plainValue.length).putLong(-1).put(plainValue).array();
    }
}
