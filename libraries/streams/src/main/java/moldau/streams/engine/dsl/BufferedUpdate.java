package moldau.streams.engine.dsl;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import moldau.client.common.header.Header;
import moldau.client.common.header.Headers;
import moldau.client.common.header.internals.RecordHeaders;
import moldau.streams.engine.task.RecordOrigin;

/// A buffered update with the context of its input record. Its changelog format is:
///
/// ```
/// i64 timestamp, i64 offset, i32 length, topic, i32 partition,
/// i32 count { i32 length, header key, i32 length (-1 null), header value },
/// i32 length (-1 null), prior value,
/// i32 length (-1 null, -2 as prior), old value,
/// i32 length (-1 null), new value,
/// i64 time by which the buffer is ordered
/// ```
///
/// @param prior the value before the buffer first saw the key
/// @param oldValue the value that the last update replaced
record BufferedUpdate(RecordOrigin origin, byte[] prior, byte[] oldValue, byte[] newValue) {
    private static final int NULL = -1;
    private static final int AS_PRIOR = -2;

    /// Bytes that the update takes in the buffer.
    long size() {
        long size = 2 * Long.BYTES + Integer.BYTES + length(prior) + length(newValue)
                + (Arrays.equals(prior, oldValue) ? 0 : length(oldValue))
                + (origin.topic() == null ? 0 : origin.topic().length());
        for (Header header : origin.headers()) {
            size += header.key().length() + length(header.value());
        }
        return size;
    }

    private static int length(byte[] bytes) {
        return bytes == null ? 0 : bytes.length;
    }

    byte[] bytes(long time) {
        byte[] topic = origin.topic() == null
                ? new byte[0] : origin.topic().getBytes(StandardCharsets.UTF_8);
        Header[] headers = origin.headers().toArray();
        byte[][] keys = new byte[headers.length][];
        int size = 3 * Long.BYTES + 6 * Integer.BYTES + topic.length + length(prior)
                + length(oldValue) + length(newValue);
        for (int i = 0; i < headers.length; i++) {
            keys[i] = headers[i].key().getBytes(StandardCharsets.UTF_8);
            size += 2 * Integer.BYTES + keys[i].length + length(headers[i].value());
        }
        ByteBuffer bytes = ByteBuffer.allocate(size);
        bytes.putLong(origin.timestamp()).putLong(origin.offset());
        put(bytes, topic);
        bytes.putInt(origin.partition()).putInt(headers.length);
        for (int i = 0; i < headers.length; i++) {
            put(bytes, keys[i]);
            put(bytes, headers[i].value());
        }
        put(bytes, prior);
        if (oldValue != null && Arrays.equals(prior, oldValue)) {
            bytes.putInt(AS_PRIOR);
        } else {
            put(bytes, oldValue);
        }
        put(bytes, newValue);
        bytes.putLong(time);
        return Arrays.copyOf(bytes.array(), bytes.position());
    }

    private static void put(ByteBuffer bytes, byte[] value) {
        if (value == null) {
            bytes.putInt(NULL);
        } else {
            bytes.putInt(value.length).put(value);
        }
    }

    /// Reads an update that [#bytes] wrote, and leaves the buffer positioned at the trailing time.
    static BufferedUpdate read(ByteBuffer bytes) {
        long timestamp = bytes.getLong();
        long offset = bytes.getLong();
        byte[] topic = get(bytes, null);
        int partition = bytes.getInt();
        Headers headers = new RecordHeaders();
        int count = bytes.getInt();
        for (int i = 0; i < count; i++) {
            String key = new String(get(bytes, null), StandardCharsets.UTF_8);
            headers.add(key, get(bytes, null));
        }
        byte[] prior = get(bytes, null);
        byte[] oldValue = get(bytes, prior);
        byte[] newValue = get(bytes, null);
        RecordOrigin origin = new RecordOrigin(new String(topic, StandardCharsets.UTF_8), partition, offset,
                timestamp, headers, null, null);
        return new BufferedUpdate(origin, prior, oldValue, newValue);
    }

    private static byte[] get(ByteBuffer bytes, byte[] prior) {
        int length = bytes.getInt();
        if (length == NULL || length == AS_PRIOR) {
            return length == NULL ? null : prior;
        }
        byte[] value = new byte[length];
        bytes.get(value);
        return value;
    }
}
