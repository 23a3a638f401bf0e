package moldau.client.common.header.internals;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Objects;
import moldau.client.common.header.Header;

/// A header that decodes its key and value from their buffer on first use. Several threads may read it.
public class RecordHeader implements Header {
    // A buffer is dropped after its content is stored, so who finds none finds the content.
    private String key;
    private volatile ByteBuffer keyBuffer;
    private byte[] value;
    private volatile ByteBuffer valueBuffer;

    public RecordHeader(String key, byte[] value) {
        this.key = Objects.requireNonNull(key, "A header needs a key");
        this.value = value;
    }

    /// Creates a header without decoding it, because most headers are only passed on.
    public RecordHeader(ByteBuffer keyBuffer, ByteBuffer valueBuffer) {
        this.keyBuffer = Objects.requireNonNull(keyBuffer, "A header needs a key");
        this.valueBuffer = valueBuffer;
    }

    @Override
    public String key() {
        if (keyBuffer != null) decodeKey();
        return key;
    }

    private synchronized void decodeKey() {
        if (keyBuffer == null) return;
        key = new String(bytes(keyBuffer), StandardCharsets.UTF_8);
        keyBuffer = null;
    }

    @Override
    public byte[] value() {
        if (valueBuffer != null) copyValue();
        return value;
    }

    private synchronized void copyValue() {
        if (valueBuffer == null) return;
        value = bytes(valueBuffer);
        valueBuffer = null;
    }

    private static byte[] bytes(ByteBuffer buffer) {
        byte[] copy = new byte[buffer.remaining()];
        buffer.get(buffer.position(), copy);
        return copy;
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof RecordHeader header
                && key().equals(header.key()) && Arrays.equals(value(), header.value());
    }

    @Override
    public int hashCode() {
        return 31 * key().hashCode() + Arrays.hashCode(value());
    }

    @Override
    public String toString() {
        return "RecordHeader(key = " + key() + ", value = " + Arrays.toString(value()) + ")";
    }
}
