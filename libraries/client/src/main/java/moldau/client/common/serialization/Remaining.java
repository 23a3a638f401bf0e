package moldau.client.common.serialization;

import java.nio.ByteBuffer;

/// What is left to read in a buffer, as an array; the buffer's position stays.
final class Remaining {
    private Remaining() {
    }

    /// A copy, unless the buffer is exactly its array; null for null.
    static byte[] of(ByteBuffer buffer) {
        if (buffer == null) {
            return null;
        }
        if (buffer.hasArray() && buffer.arrayOffset() == 0 && buffer.position() == 0
                && buffer.array().length == buffer.limit()) {
            return buffer.array();
        }
        byte[] bytes = new byte[buffer.remaining()];
        buffer.get(buffer.position(), bytes);
        return bytes;
    }
}
