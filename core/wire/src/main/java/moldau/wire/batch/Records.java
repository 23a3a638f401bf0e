package moldau.wire.batch;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import moldau.base.fault.Malformed;

/// Walks the records of one batch, unpacking as it goes. Reusable; one thread.
///
/// A record, magic 2; integers in it are zigzag varints:
///
/// ```text
///   length           bytes that follow
///   attributes       one byte, 0
///   timestampDelta   to the batch's baseTimestamp, ms
///   offsetDelta      to the batch's baseOffset
///   keyLength        -1 null
///   key
///   valueLength      -1 null
///   value
///   headerCount
///   each header:     keyLength, key (UTF-8), valueLength (-1 null), value
/// ```
///
/// ```java
/// records.over(batch);
/// while (records.next()) {
///     use(records.offset(), records.timestamp(), records.key(), records.value());
/// }
/// ```
///
/// What it shows of a record is borrowed until the next call of `next` or `over`; [#record] makes a
/// copy. The CRC is the caller's to check. Memory and output are bounded: see [RecordBytes].
public final class Records implements AutoCloseable {
    /// Whatever was stored is read again; no batch of legal records holds as much.
    public static final long UNPACKED_BYTES_MAX = 1L << 48;

    /// attributes, two deltas, two lengths and a count of one byte each.
    private static final int RECORD_LENGTH_MIN = 6;
    private static final int HEADER_SIZE_MIN = 2;

    /// What [#headers] takes for one header, beside its bytes.
    private static final int HEADER_OBJECT_BYTES = 128;
    private static final int NOT_READ = -1;
    private static final int VARINT_SIZE_MAX = 5;

    private final PieceLimit limit;
    private final RecordBytes bytes;
    private final Unpack[] unpacks = new Unpack[Codec.values().length];
    private Unpack legacyLz4;

    private long baseOffset;
    private long baseTimestamp;
    private long appendTime;
    private int baseSequence;
    private int count;
    private int seen;
    /// The length of the next record, if [#nextSize] has read it.
    private int nextLength;
    /// Where the current record ends, if only its key was read.
    private long unreadEnd;

    private int size;
    private int offsetDelta;
    private long timestamp;
    private int keyPosition;
    private int keySize;
    private int valuePosition;
    private int valueSize;
    private int headerCount;
    private int headersPosition;

    /// Reads records of any size.
    public Records() {
        this(Integer.MAX_VALUE);
    }

    /// @param pieceBytesMax the most that is unpacked in one piece: a record, a block or window of a codec, the headers
    ///     of a record, or a message set from before Kafka 0.11. Beyond it, [TooLargeToUnpack] is thrown.
    public Records(int pieceBytesMax) {
        this(new PieceLimit(pieceBytesMax));
    }

    private Records(PieceLimit limit) {
        this.limit = limit;
        this.bytes = new RecordBytes(limit);
    }

    /// For a node, which must outlive whatever clients have sent: it unpacks an eighth of its heap at most.
    ///
    /// Only one thread of the node at a time holds a large piece. The others wait until it calls [#release], [#over]
    /// or [#close], so it must do that before it blocks or turns to other work.
    public static Records withinHeap() {
        int bytesMax = (int) Math.min(Runtime.getRuntime().maxMemory() / 8, Integer.MAX_VALUE);
        return new Records(new PieceLimit(bytesMax, Math.max(RecordBytes.WINDOW_KEPT_MAX, bytesMax / 32)));
    }

    public int pieceBytesMax() {
        return limit.bytesMax();
    }

    PieceLimit limit() {
        return limit;
    }

    /// Bytes of heap that codecs hold now for whole blocks. A block of snappy may be a whole batch.
    public long blockBytes() {
        long sum = 0;
        for (Unpack each : unpacks) sum += each == null ? 0 : each.blockBytes();
        return sum;
    }

    /// Begins before the first record of `batch`, all of which must be in its buffer.
    ///
    /// @return this
    public Records over(Batch batch) {
        return over(batch, UNPACKED_BYTES_MAX);
    }

    /// @param unpackedBytesMax a compressed batch that holds more is malformed
    /// @return this
    /// @throws Malformed if the codec is unknown or its data broken
    public Records over(Batch batch, long unpackedBytesMax) {
        release();
        return begin(upgraded(batch, unpackedBytesMax), unpackedBytesMax);
    }

    /// Returns a message of the formats 0 and 1 as an uncompressed batch on the heap, and any other batch as it is. It
    /// must not be called in the middle of a batch.
    public Batch upgraded(Batch batch) {
        return upgraded(batch, UNPACKED_BYTES_MAX);
    }

    private Batch upgraded(Batch batch, long unpackedBytesMax) {
        return batch.isLegacy() ? new Batch().wrap(LegacyBatch.upgrade(batch, this, unpackedBytesMax)) : batch;
    }

    private Records begin(Batch batch, long unpackedBytesMax) {
        baseOffset = batch.baseOffset();
        baseTimestamp = batch.baseTimestamp();
        appendTime = batch.isAppendTime() ? batch.maxTimestamp() : Batch.NO_TIMESTAMP;
        baseSequence = batch.baseSequence();
        count = batch.recordCount();
        seen = 0;
        nextLength = NOT_READ;
        unreadEnd = NOT_READ;
        if (count < 0) {
            throw new Malformed("batch of " + count + " records");
        }
        Codec codec = batch.codec();
        if (codec == Codec.NONE || count == 0) {
            // What is behind the header of a batch without records is none of its business.
            bytes.plain(batch.buffer(), batch.recordsPosition(), count == 0 ? 0 : batch.recordsSize());
        } else {
            Unpack unpack = unpack(codec, Batch.MAGIC);
            unpack.open(batch.buffer(), batch.recordsPosition(), batch.recordsSize());
            bytes.packed(unpack, unpackedBytesMax);
        }
        return this;
    }

    Unpack unpack(Codec codec, int magic) {
        if (codec == Codec.LZ4 && magic == 0) {
            legacyLz4 = legacyLz4 == null ? codec.unpack(0, limit) : legacyLz4;
            return legacyLz4;
        }
        int id = codec.id();
        if (unpacks[id] == null) {
            unpacks[id] = codec.unpack(magic, limit);
        }
        return unpacks[id];
    }

    /// Moves to the next record.
    ///
    /// @return false after the last
    /// @throws Malformed if the bytes are no record, or if some are left after the last
    public boolean next() {
        if (seen == count) {
            expectEnd();
            return false;
        }
        int length = length();
        bytes.require(length);
        parse(length);
        seen++;
        return true;
    }

    /// What [#size] will be after the next move, of which nothing is brought together yet. Key, value and headers of
    /// the current record cannot be seen afterwards.
    ///
    /// @return -1 after the last record
    public int nextSize() {
        if (seen == count) return -1;
        nextLength = length();
        return nextLength;
    }

    /// As [#next], but without bringing the record together, so that a record of any size costs only the window. Its
    /// offset, time and sizes can be seen afterwards, but not its key, value and headers.
    public boolean pass() {
        if (seen == count) {
            expectEnd();
            return false;
        }
        parse(length());
        seen++;
        return true;
    }

    /// As [#pass], and shows the key piece by piece. Each piece is borrowed for the call.
    public boolean pass(Consumer<ByteBuffer> keyPieces) {
        if (seen == count) return pass();
        long end = parseStart(length());
        bytes.pass(Math.max(keySize, 0), (from, position, part) -> keyPieces.accept(from.slice(position, part)));
        valueSize = size(end, -1, "value");
        parseRest(end);
        seen++;
        return true;
    }

    /// As [#pass], but the key can be seen afterwards, so that a record costs only its key. A batch is walked with this
    /// method alone, or without it.
    public boolean nextKey() {
        if (unreadEnd != NOT_READ) {
            parseRest(unreadEnd);
            unreadEnd = NOT_READ;
        }
        if (seen == count) {
            expectEnd();
            return false;
        }
        unreadEnd = parseStart(length());
        bytes.require((int) Math.min((long) Math.max(keySize, 0) + VARINT_SIZE_MAX, unreadEnd - bytes.consumed()));
        parseKey(unreadEnd);
        seen++;
        return true;
    }

    /// Bytes of the value and the headers that [#nextKey] has left unread.
    int restSize() {
        assert unreadEnd != NOT_READ;
        return (int) (unreadEnd - bytes.consumed());
    }

    /// Shows those bytes as they are, without checking them.
    void passRest(RecordBytes.Receiver to) {
        bytes.pass(restSize(), to);
        unreadEnd = NOT_READ;
    }

    private void expectEnd() {
        if (!bytes.atEnd()) {
            throw new Malformed("bytes left after the " + count + " records of the batch");
        }
    }

    private int length() {
        int length = nextLength == NOT_READ ? bytes.varint() : nextLength;
        nextLength = NOT_READ;
        if (length < RECORD_LENGTH_MIN) {
            throw new Malformed("record of " + length + " bytes");
        }
        return length;
    }

    private void parse(int length) {
        long end = parseStart(length);
        parseKey(end);
        parseRest(end);
    }

    /// @return where the record ends
    private long parseStart(int length) {
        size = length;
        long end = bytes.consumed() + length;
        bytes.int8();
        timestamp = baseTimestamp + bytes.varlong();
        offsetDelta = bytes.varint();
        keySize = size(end, -1, "key");
        return end;
    }

    private void parseKey(long end) {
        keyPosition = bytes.position();
        bytes.skip(Math.max(keySize, 0));
        valueSize = size(end, -1, "value");
    }

    private void parseRest(long end) {
        valuePosition = bytes.position();
        bytes.skip(Math.max(valueSize, 0));
        headerCount = bytes.varint();
        if (headerCount < 0 || headerCount > (end - bytes.consumed()) / HEADER_SIZE_MIN) {
            throw new Malformed("record with " + headerCount + " headers");
        }
        headersPosition = bytes.position();
        for (int i = 0; i < headerCount; i++) {
            bytes.skip(size(end, 0, "header key"));
            bytes.skip(Math.max(size(end, -1, "header value"), 0));
        }
        if (bytes.consumed() != end) {
            throw new Malformed("record of " + size + " bytes has fields of " + (size + bytes.consumed() - end));
        }
    }

    private int size(long end, int sizeMin, String what) {
        int size = bytes.varint();
        if (size < sizeMin || size > end - bytes.consumed()) {
            throw new Malformed(what + " of " + size + " bytes in a record with "
                + (end - bytes.consumed()) + " left");
        }
        return size;
    }

    /// Bytes of the records walked so far, unpacked.
    public long consumed() {
        return bytes.consumed();
    }

    /// Bytes of the record, but for those that say how many they are.
    public int size() {
        return size;
    }

    /// First offset of the batch, also of a legacy one, which does not store it.
    public long baseOffset() {
        return baseOffset;
    }

    /// Records in the batch, seen or not.
    public int count() {
        return count;
    }

    public long offset() {
        return baseOffset + offsetDelta;
    }

    /// Distance to the batch's base offset.
    public int offsetDelta() {
        return offsetDelta;
    }

    /// The record's time or, in a batch of append time, the batch's; ms.
    public long timestamp() {
        return appendTime == Batch.NO_TIMESTAMP ? timestamp : appendTime;
    }

    /// The time the record was sent with, whatever the batch says; ms.
    public long sentTimestamp() {
        return timestamp;
    }

    /// The producer's sequence of the record; [Batch#NO_SEQUENCE] if the batch has none. The delta is
    /// whatever a damaged record says.
    public int sequence() {
        return baseSequence < 0 ? Batch.NO_SEQUENCE : (baseSequence + offsetDelta) & Integer.MAX_VALUE;
    }

    public boolean hasKey() {
        return keySize >= 0;
    }

    public boolean hasValue() {
        return valueSize >= 0;
    }

    /// Bytes of the key, -1 if absent.
    public int keySize() {
        return keySize;
    }

    /// Bytes of the value, -1 if absent.
    public int valueSize() {
        return valueSize;
    }

    /// Where key, value and headers lie, at [#keyPosition] and [#valuePosition]; not to be written.
    public ByteBuffer window() {
        return bytes.window();
    }

    public int keyPosition() {
        return keyPosition;
    }

    public int valuePosition() {
        return valuePosition;
    }

    /// @return a borrowed slice, null if absent
    public ByteBuffer key() {
        return hasKey() ? bytes.window().slice(keyPosition, keySize) : null;
    }

    /// @return a borrowed slice, null if absent
    public ByteBuffer value() {
        return hasValue() ? bytes.window().slice(valuePosition, valueSize) : null;
    }

    /// @return a copy, null if absent
    public byte[] keyBytes() {
        return hasKey() ? bytes.copy(keyPosition, keySize) : null;
    }

    /// @return a copy, null if absent
    public byte[] valueBytes() {
        return hasValue() ? bytes.copy(valuePosition, valueSize) : null;
    }

    public int headerCount() {
        return headerCount;
    }

    /// Whether [#headers] stays within the limit.
    public boolean headersFit() {
        return headerCount <= pieceBytesMax() / HEADER_OBJECT_BYTES;
    }

    /// The headers, owning their bytes.
    public List<Header> headers() {
        if (headerCount == 0) {
            return List.of();
        }
        if (!headersFit()) {
            throw new TooLargeToUnpack("a record with " + headerCount + " headers",
                (long) headerCount * HEADER_OBJECT_BYTES, pieceBytesMax());
        }
        limit.admit("the headers of a record", (long) headerCount * HEADER_OBJECT_BYTES);
        List<Header> headers = new ArrayList<>(headerCount);
        RecordBytes at = new RecordBytes(limit);
        at.plain(bytes.window(), headersPosition, bytes.position() - headersPosition);
        for (int i = 0; i < headerCount; i++) {
            String key = new String(copy(at, at.varint()), StandardCharsets.UTF_8);
            int size = at.varint();
            headers.add(Header.of(key, size < 0 ? null : copy(at, size)));
        }
        return headers;
    }

    private static byte[] copy(RecordBytes from, int size) {
        byte[] copy = new byte[size];
        from.window().get(from.position(), copy);
        from.skip(size);
        return copy;
    }

    /// The record, owning its bytes.
    public Record record() {
        return new Record(offset(), timestamp(), copy(key()), copy(value()), headers());
    }

    public Record recordWithoutHeaders() {
        return new Record(offset(), timestamp(), copy(key()), copy(value()), List.of());
    }

    private static ByteBuffer copy(ByteBuffer slice) {
        return slice == null ? null : ByteBuffer.wrap(Record.bytes(slice));
    }

    /// All records of a batch, owning their bytes. Convenient, not frugal.
    public List<Record> all(Batch batch) {
        over(batch);
        List<Record> all = new ArrayList<>();
        while (next()) {
            all.add(record());
        }
        return all;
    }

    /// Ends the walk over a batch. If that has needed a large piece, frees it and lets other threads have one.
    public void release() {
        if (limit.isLocked()) close();
    }

    @Override
    public void close() {
        for (int id = 0; id < unpacks.length; id++) {
            if (unpacks[id] != null) {
                unpacks[id].close();
                unpacks[id] = null;
            }
        }
        if (limit.isLocked()) {
            bytes.forget();
            limit.unlock();
        }
    }
}
