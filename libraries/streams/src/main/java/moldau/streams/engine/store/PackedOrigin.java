package moldau.streams.engine.store;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import moldau.client.common.header.Headers;
import moldau.client.common.header.internals.RecordHeaders;
import moldau.streams.processor.RecordContext;
import moldau.wire.Varint;

/// Serializes the record context of a dirty cache entry, and reads it back. Numbers are zigzag varints, and a length of
/// -1 means null:
///
/// ```
/// topic's number, partition, offset, timestamp, length and raw key, length and raw value, length and headers
/// ```
final class PackedOrigin implements RecordContext {
    private static final int NUMBERS_BYTES_MAX = 7 * 10;
    /// A buffer that has grown beyond this size is not reused.
    private static final int KEPT_BYTES_MAX = 16 << 10;

    /// The input topics seen so far, which are serialized by index. Null means that there was no input record.
    private final List<String> topics = new ArrayList<>();
    private byte[] written = HeaderBytes.NOTHING;
    private int at;
    private String topic;
    private int partition;
    private long offset;
    private long timestamp;
    private byte[] rawKey;
    private byte[] rawValue;
    private Headers headers;

    /// Serializes a record context into [#written], and returns its length.
    int write(RecordContext origin) {
        byte[] itsHeaders = origin.headers() == null || origin.headers().toArray().length == 0 ? null
                : HeaderBytes.of(origin.headers());
        int lengthMax = NUMBERS_BYTES_MAX + length(origin.sourceRawKey()) + length(origin.sourceRawValue())
                + length(itsHeaders);
        if (written.length < lengthMax || written.length > KEPT_BYTES_MAX) written = new byte[lengthMax];
        int number = topics.indexOf(origin.topic());
        if (number < 0) {
            number = topics.size();
            topics.add(origin.topic());
        }
        at = 0;
        write(number);
        write(origin.partition());
        write(origin.offset());
        write(origin.timestamp());
        write(origin.sourceRawKey());
        write(origin.sourceRawValue());
        write(itsHeaders);
        return at;
    }

    byte[] written() {
        return written;
    }

    private static int length(byte[] bytes) {
        return bytes == null ? 0 : bytes.length;
    }

    private void write(long number) {
        long rest = Varint.zigzag(number);
        for (; (rest & ~0x7FL) != 0; rest >>>= 7) written[at++] = (byte) (rest | 0x80);
        written[at++] = (byte) rest;
    }

    private void write(byte[] bytes) {
        write(bytes == null ? -1 : bytes.length);
        if (bytes == null) return;
        System.arraycopy(bytes, 0, written, at, bytes.length);
        at += bytes.length;
    }

    /// Deserializes a record context. The result is this object, so it is valid only until the next call.
    RecordContext read(byte[] page, int noteAt) {
        at = noteAt;
        topic = topics.get((int) number(page));
        partition = (int) number(page);
        offset = number(page);
        timestamp = number(page);
        rawKey = bytes(page);
        rawValue = bytes(page);
        byte[] itsHeaders = bytes(page);
        headers = itsHeaders == null ? new RecordHeaders() : HeaderBytes.read(itsHeaders);
        return this;
    }

    private long number(byte[] page) {
        long folded = 0;
        for (int shift = 0; ; shift += 7) {
            byte next = page[at++];
            folded |= (next & 0x7FL) << shift;
            if (next >= 0) return Varint.unzigzag(folded);
        }
    }

    private byte[] bytes(byte[] page) {
        int length = (int) number(page);
        if (length < 0) return null;
        at += length;
        return Arrays.copyOfRange(page, at - length, at);
    }

    @Override
    public String topic() {
        return topic;
    }

    @Override
    public int partition() {
        return partition;
    }

    @Override
    public long offset() {
        return offset;
    }

    @Override
    public long timestamp() {
        return timestamp;
    }

    @Override
    public Headers headers() {
        return headers;
    }

    @Override
    public byte[] sourceRawKey() {
        return rawKey;
    }

    @Override
    public byte[] sourceRawValue() {
        return rawValue;
    }
}
