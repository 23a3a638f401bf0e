package moldau.streams.engine.store;

import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import moldau.client.common.header.Header;
import moldau.client.common.header.Headers;
import moldau.client.common.header.internals.RecordHeaders;

/// Headers as stores keep them: `varint size`, then, unless that is 0, `varint count` and for each
/// `varint length, key, varint length (-1: null), value`. All numbers are zigzag.
final class HeaderBytes {
    static final byte[] NOTHING = {};
    private static final byte[] NONE = {0};

    private HeaderBytes() {}

    static byte[] of(Headers headers) {
        Header[] all = headers == null ? new Header[0] : headers.toArray();
        if (all.length == 0) return NONE;
        ByteArrayOutputStream body = new ByteArrayOutputStream();
        write(body, all.length);
        for (Header header : all) {
            byte[] key = header.key().getBytes(StandardCharsets.UTF_8);
            write(body, key.length);
            body.writeBytes(key);
            byte[] value = header.value();
            write(body, value == null ? -1 : value.length);
            if (value != null) body.writeBytes(value);
        }
        ByteArrayOutputStream whole = new ByteArrayOutputStream(body.size() + 2);
        write(whole, body.size());
        whole.writeBytes(body.toByteArray());
        return whole.toByteArray();
    }

    /// The headers at the beginning of a stored value.
    static Headers read(byte[] stored) {
        RecordHeaders headers = new RecordHeaders();
        ByteBuffer bytes = ByteBuffer.wrap(stored);
        if (read(bytes) == 0) return headers;
        for (int left = read(bytes); left > 0; left--) {
            byte[] key = take(bytes, read(bytes));
            headers.add(new String(key, StandardCharsets.UTF_8), take(bytes, read(bytes)));
        }
        return headers;
    }

    /// Where the headers at the beginning of a stored value end.
    static int end(byte[] stored) {
        if (stored[0] == 0) return 1;
        ByteBuffer bytes = ByteBuffer.wrap(stored);
        int size = read(bytes);
        return bytes.position() + size;
    }

    private static byte[] take(ByteBuffer bytes, int length) {
        if (length < 0) return null;
        byte[] taken = new byte[length];
        bytes.get(taken);
        return taken;
    }

    private static void write(ByteArrayOutputStream out, int value) {
        int rest = value << 1 ^ value >> 31;
        for (; (rest & ~0x7f) != 0; rest >>>= 7) out.write(rest & 0x7f | 0x80);
        out.write(rest);
    }

    private static int read(ByteBuffer bytes) {
        int raw = 0;
        for (int shift = 0; ; shift += 7) {
            byte next = bytes.get();
            raw |= (next & 0x7f) << shift;
            if (next >= 0) return raw >>> 1 ^ -(raw & 1);
        }
    }
}
