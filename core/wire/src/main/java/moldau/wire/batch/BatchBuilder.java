package moldau.wire.batch;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import moldau.wire.Varint;

/// Makes one batch after another out of records. Reusable; one thread.
///
/// Records are gathered uncompressed and compressed in one go when the batch is built, so producer
/// id, sequence and codec can be decided late (a producer learns them when it sends), and a batch
/// too large can be split without unpacking.
///
/// ```java
/// builder.begin();
/// builder.append(nowMs, key, value);
/// ByteBuffer batch = builder.build(Head.DEFAULT.withCompression(Compression.of(Codec.LZ4)));
/// ```
public final class BatchBuilder implements AutoCloseable {
    /// Most a record takes beside its key, value and headers: length, attributes, deltas, lengths,
    /// count.
    public static final int RECORD_OVERHEAD_MAX = 5 + 1 + 10 + 5 + 5 + 5 + 5;
    /// Arrays larger than this are not kept for the next batch.
    static final int SIZE_KEPT_MAX = 4 * 1024 * 1024;
    static final int SIZE_START = 512;

    private final BatchCompressor compressor = new BatchCompressor();
    private Sink plain = new Sink(SIZE_START);
    /// Null unless [#compressAhead] has replaced what was gathered.
    private Codec compressedWith;
    private int count;
    private long firstOffset;
    private long lastOffset;
    private long deleteHorizonMs;
    private long baseTimestamp;
    private long maxTimestamp;
    private long offsetOfMaxTimestamp;

    public BatchBuilder() {
        begin();
    }

    /// Forgets what was gathered. The first offset is 0.
    ///
    /// @return this
    public BatchBuilder begin() {
        return begin(0);
    }

    /// Forgets what was gathered.
    ///
    /// @param firstOffset of the batch; records may begin later
    /// @return this
    public BatchBuilder begin(long firstOffset) {
        return begin(firstOffset, Batch.NO_TIMESTAMP);
    }

    /// Forgets what was gathered.
    ///
    /// @param firstOffset of the batch; records may begin later
    /// @param deleteHorizonMs what timestamps are stored relative to, and what [#build] then sets
    ///     as the batch's horizon; [Batch#NO_TIMESTAMP] for neither: they are relative to the first
    ///     record's
    /// @return this
    public BatchBuilder begin(long firstOffset, long deleteHorizonMs) {
        if (plain.array().length > SIZE_KEPT_MAX) {
            plain = new Sink(SIZE_START);
        }
        plain.clear();
        plain.room(Batch.HEADER_SIZE);
        plain.advance(Batch.HEADER_SIZE);
        compressedWith = null;
        count = 0;
        this.firstOffset = firstOffset;
        lastOffset = firstOffset - 1;
        this.deleteHorizonMs = deleteHorizonMs;
        baseTimestamp = deleteHorizonMs;
        maxTimestamp = Batch.NO_TIMESTAMP;
        offsetOfMaxTimestamp = -1;
        return this;
    }

    /// Adds a record at the next offset.
    ///
    /// @param key null if absent
    /// @param value null if absent
    public void append(long timestampMs, byte[] key, byte[] value) {
        append(timestampMs, key, value, List.of());
    }

    /// Adds a record at the next offset.
    ///
    /// @param key null if absent
    /// @param value null if absent
    public void append(long timestampMs, byte[] key, byte[] value, List<Header> headers) {
        begin(lastOffset + 1, timestampMs, sizeOf(key) + sizeOf(value), headers);
        field(key);
        field(value);
        end(headers);
    }

    /// Adds a record at the next offset. The buffers' positions stay.
    ///
    /// @param key null if absent
    /// @param value null if absent
    public void append(long timestampMs, ByteBuffer key, ByteBuffer value, List<Header> headers) {
        appendAt(lastOffset + 1, timestampMs, key, value, headers);
    }

    /// Adds a record at `offset`, which must be beyond the last one's. Gaps are what compaction
    /// leaves.
    public void appendAt(
            long offset, long timestampMs, ByteBuffer key, ByteBuffer value, List<Header> headers) {
        begin(offset, timestampMs, sizeOf(key) + sizeOf(value), headers);
        field(key);
        field(value);
        end(headers);
    }

    /// Writes what stands before the key.
    ///
    /// @param fields bytes that key and value take with their lengths
    private void begin(long offset, long timestampMs, int fields, List<Header> headers) {
        assert offset > lastOffset : offset;
        assert offset - firstOffset <= Integer.MAX_VALUE : offset;
        if (count == 0 && deleteHorizonMs == Batch.NO_TIMESTAMP) {
            baseTimestamp = timestampMs;
        }
        if (count == 0 || timestampMs > maxTimestamp) {
            maxTimestamp = timestampMs;
            offsetOfMaxTimestamp = offset;
        }
        lastOffset = offset;
        count++;
        long timestampDelta = timestampMs - baseTimestamp;
        int offsetDelta = (int) (offset - firstOffset);
        int size = 1 + sizeOf(timestampDelta) + sizeOf(offsetDelta) + fields + sizeOf(headers.size());
        for (int i = 0; i < headers.size(); i++) {
            int keySize = utf8Size(headers.get(i).key());
            size += sizeOf(keySize) + keySize + sizeOf(headers.get(i).value());
        }
        // This is the room for all of the record.
        plain.room(sizeOf(size) + size);
        varint(size);
        plain.int8(0);
        plain.uvarlongInRoom(Varint.zigzag(timestampDelta));
        varint(offsetDelta);
    }

    /// Writes what stands after the value.
    private void end(List<Header> headers) {
        varint(headers.size());
        for (int i = 0; i < headers.size(); i++) {
            byte[] name = headers.get(i).key().getBytes(StandardCharsets.UTF_8);
            varint(name.length);
            plain.put(name, 0, name.length);
            field(headers.get(i).value());
        }
    }

    private void field(byte[] bytes) {
        if (bytes == null) {
            varint(-1);
        } else {
            varint(bytes.length);
            plain.put(bytes, 0, bytes.length);
        }
    }

    private void field(ByteBuffer bytes) {
        if (bytes == null) {
            varint(-1);
        } else {
            varint(bytes.remaining());
            plain.put(bytes);
        }
    }

    private void varint(int value) {
        plain.uvarlongInRoom(Integer.toUnsignedLong(Varint.zigzag(value)));
    }

    private static int sizeOf(int value) {
        return Varint.size(Varint.zigzag(value));
    }

    private static int sizeOf(long value) {
        return Varint.size(Varint.zigzag(value));
    }

    private static int sizeOf(byte[] field) {
        return field == null ? 1 : sizeOf(field.length) + field.length;
    }

    private static int sizeOf(ByteBuffer field) {
        return field == null ? 1 : sizeOf(field.remaining()) + field.remaining();
    }

    private static int utf8Size(String text) {
        int size = 0;
        for (int i = 0; i < text.length(); i++) {
            char c = text.charAt(i);
            if (c < 0x80) {
                size++;
            } else {
                return text.getBytes(StandardCharsets.UTF_8).length;
            }
        }
        return size;
    }

    /// Most bytes that a batch of this one record can take, uncompressed, header of the batch
    /// included.
    ///
    /// @param key null if absent
    /// @param value null if absent
    public static long sizeMaxOf(ByteBuffer key, ByteBuffer value, List<Header> headers) {
        return sizeMaxOf(key == null ? 0 : key.remaining(), value == null ? 0 : value.remaining(), headers);
    }

    /// As above.
    public static long sizeMaxOf(byte[] key, byte[] value, List<Header> headers) {
        return sizeMaxOf(key == null ? 0 : key.length, value == null ? 0 : value.length, headers);
    }

    private static long sizeMaxOf(int keySize, int valueSize, List<Header> headers) {
        long size = Batch.HEADER_SIZE + RECORD_OVERHEAD_MAX + (long) keySize + valueSize;
        for (int i = 0; i < headers.size(); i++) {
            size += 10L + utf8Size(headers.get(i).key());
            size += headers.get(i).value() == null ? 0 : headers.get(i).value().remaining();
        }
        return size;
    }

    public int count() {
        return count;
    }

    /// Bytes of the batch if it were built uncompressed now.
    public int plainSize() {
        return plain.size();
    }

    /// Bytes of the arrays that it holds.
    public long capacity() {
        return (long) plain.array().length + compressor.capacity();
    }

    /// Keeps the array from doubling past the size at which the batch is full. It still grows as far as it must.
    public void growUpTo(int plainSize) {
        plain.growUpTo((long) plainSize + Sink.VARLONG_SIZE_MAX);
    }

    /// Makes room for a batch of so many bytes at once, where it would else grow in steps.
    public void expect(int plainSize) {
        plain.room(Math.max(0, plainSize - plain.size()));
    }

    /// Offset of the record added last; before the first, one less than the batch's first offset.
    public long lastOffset() {
        return lastOffset;
    }

    /// The largest timestamp added, ms; [Batch#NO_TIMESTAMP] before the first.
    public long maxTimestamp() {
        return maxTimestamp;
    }

    /// Finishes the batch. What was gathered stays until `begin`, so that the batch can be built
    /// again otherwise.
    ///
    /// @return a heap buffer of its own from 0 to the batch's size
    public ByteBuffer build(Head head) {
        return build(head, lastOffset);
    }

    /// As [#build(Head)], for a batch whose range goes on to `lastOffset` without records, as
    /// compaction leaves it.
    public ByteBuffer build(Head head, long lastOffset) {
        ByteBuffer borrowed = buildInPlace(head, lastOffset, compressor);
        return ByteBuffer.wrap(Arrays.copyOf(borrowed.array(), borrowed.remaining()));
    }

    /// As [#build(Head)], without a copy.
    ///
    /// @return a buffer that is borrowed until the builder is used again
    public ByteBuffer buildInPlace(Head head) {
        return buildInPlace(head, lastOffset, compressor);
    }

    /// As [#buildInPlace(Head)], with a compressor that other builders use too. The batch takes the place of what was
    /// gathered, so it cannot be built again.
    public ByteBuffer finish(Head head, BatchCompressor shared) {
        ByteBuffer batch = buildInPlace(head, lastOffset, shared);
        if (batch.array() == plain.array()) return batch;
        if (batch.remaining() > plain.array().length) plain = new Sink(batch.remaining());
        plain.clear();
        plain.put(batch);
        return ByteBuffer.wrap(plain.array()).slice(0, plain.size());
    }
    /// Compresses what was gathered into an array of just that size, for a batch that has to wait. No record may be
    /// added afterwards, and the batch keeps this codec.
    public void compressAhead(Compression compression, BatchCompressor shared) {
        assert count > 0 && compressedWith == null : "nothing to compress";
        Sink compressed = shared.compress(plain, compression);
        Sink exact = new Sink(compressed.size());
        exact.put(compressed.array(), 0, compressed.size());
        plain = exact;
        compressedWith = compression.codec();
    }

    private ByteBuffer buildInPlace(Head head, long lastOffset, BatchCompressor with) {
        assert lastOffset >= this.lastOffset : lastOffset;
        assert head.baseOffset() >= 0 : head.baseOffset();
        Codec codec = compressedWith != null ? compressedWith : count == 0 ? Codec.NONE : head.compression().codec();
        Sink built = codec == Codec.NONE || compressedWith != null ? plain : with.compress(plain, head.compression());
        ByteBuffer batch = ByteBuffer.wrap(built.array()).slice(0, built.size());
        head.write(batch, codec, new Head.Contents(count, (int) (lastOffset - firstOffset), baseTimestamp,
            maxTimestamp, deleteHorizonMs != Batch.NO_TIMESTAMP));
        return batch;
    }

    @Override
    public void close() {
        compressor.close();
    }
}
