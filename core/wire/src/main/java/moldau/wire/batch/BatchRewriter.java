package moldau.wire.batch;

import java.nio.ByteBuffer;
import java.util.Arrays;
import moldau.wire.Varint;

/// Makes a new batch of the records of another one, compressing them as they come. It holds a window and the new
/// batch, however much the records unpack to. Reusable; one thread.
///
/// ```java
/// rewriter.begin(head, Batch.NO_TIMESTAMP, bytesMax);
/// for (records.over(batch); records.nextKey(); ) {
///     if (stays(records.key())) rewriter.copy(records, records.offset());
/// }
/// ByteBuffer rewritten = rewriter.finish(batch.lastOffset());
/// ```
public final class BatchRewriter implements AutoCloseable {
    /// A multiple of the block sizes of LZ4 and snappy, so that their blocks are full.
    private static final int WINDOW_SIZE = 64 * 1024;
    private static final int SIZE_START = 512;

    private final Pack[] packs = new Pack[Codec.values().length];
    /// The fields of a record that come before its key, or between its key and its value.
    private final Sink fields = new Sink(BatchBuilder.RECORD_OVERHEAD_MAX + Long.BYTES);
    private final Sink window = new Sink(SIZE_START);
    private final RecordBytes.Receiver receiver = this::put;
    private Sink built = new Sink(SIZE_START);
    /// Null without compression.
    private Pack pack;

    private Head head;
    private long deleteHorizonMs;
    private long bytesMax;
    /// Bytes that were counted and thrown away, because the batch had become too large.
    private long droppedBytes;
    private int count;
    private long baseTimestamp;
    private long maxTimestamp;

    /// @param head its base offset is at or below that of the first record
    /// @param deleteHorizonMs as in [BatchBuilder#begin(long, long)]
    /// @param bytesMax of the new batch
    public void begin(Head head, long deleteHorizonMs, long bytesMax) {
        this.head = head;
        this.deleteHorizonMs = deleteHorizonMs;
        this.bytesMax = bytesMax;
        droppedBytes = 0;
        count = 0;
        window.clear();
        built.clear();
        built.room(Batch.HEADER_SIZE);
        built.advance(Batch.HEADER_SIZE);
        Codec codec = head.compression().codec();
        if (codec != Codec.NONE && packs[codec.id()] == null) packs[codec.id()] = codec.pack();
        pack = packs[codec.id()];
        if (pack != null) pack.begin(head.compression().level(), built);
    }

    /// Adds the record at which `from` stands after [Records#nextKey], and moves `from` to the record's end.
    ///
    /// @param offset beyond that of the record before
    public void copy(Records from, long offset) {
        assert offset >= head.baseOffset() && offset - head.baseOffset() <= Integer.MAX_VALUE : offset;
        long timestamp = from.sentTimestamp();
        if (count == 0) baseTimestamp = deleteHorizonMs == Batch.NO_TIMESTAMP ? timestamp : deleteHorizonMs;
        maxTimestamp = count == 0 ? timestamp : Math.max(maxTimestamp, timestamp);
        count++;
        long timestampDelta = timestamp - baseTimestamp;
        long offsetDelta = offset - head.baseOffset();
        int keyBytes = Math.max(0, from.keySize());
        field(1L + sizeOf(timestampDelta) + sizeOf(offsetDelta) + sizeOf(from.keySize()) + keyBytes
                + sizeOf(from.valueSize()) + from.restSize());
        fields.int8(0);
        field(timestampDelta);
        field(offsetDelta);
        field(from.keySize());
        putFields();
        put(from.window(), from.keyPosition(), keyBytes);
        field(from.valueSize());
        putFields();
        from.passRest(receiver);
    }

    private static int sizeOf(long field) {
        return Varint.size(Varint.zigzag(field));
    }

    private void field(long value) {
        fields.uvarlong(Varint.zigzag(value));
    }

    private void putFields() {
        put(ByteBuffer.wrap(fields.array()), 0, fields.size());
        fields.clear();
    }

    private void put(ByteBuffer from, int position, int size) {
        for (int done = 0; done < size; ) {
            int part = Math.min(size - done, WINDOW_SIZE - window.size());
            int at = window.room(part);
            from.get(position + done, window.array(), at, part);
            window.advance(part);
            done += part;
            if (window.size() == WINDOW_SIZE) packWindow();
        }
    }

    private void packWindow() {
        if (pack == null) built.put(window.array(), 0, window.size());
        else pack.add(window.array(), 0, window.size(), built);
        window.clear();
        if (size() <= bytesMax) return;
        droppedBytes += built.size();
        built.clear();
    }

    /// @param lastOffset at or beyond that of the last record, of which there is at least one
    /// @return a heap buffer of its own; null if its [#size] is over the limit
    public ByteBuffer finish(long lastOffset) {
        assert count > 0 : "no record was copied";
        packWindow();
        if (pack != null) pack.end(built);
        long size = size();
        ByteBuffer batch = size > bytesMax ? null : ByteBuffer.wrap(Arrays.copyOf(built.array(), built.size()));
        if (built.array().length > RecordBytes.WINDOW_KEPT_MAX) built = new Sink(SIZE_START);
        built.clear();
        droppedBytes = size;
        if (batch == null) return null;
        head.write(batch, head.compression().codec(), new Head.Contents(count, (int) (lastOffset - head.baseOffset()),
                baseTimestamp, maxTimestamp, deleteHorizonMs != Batch.NO_TIMESTAMP));
        return batch;
    }

    /// Bytes of the new batch, once it is finished.
    public long size() {
        return droppedBytes + built.size();
    }

    @Override
    public void close() {
        for (int id = 0; id < packs.length; id++) {
            if (packs[id] != null) packs[id].close();
            packs[id] = null;
        }
    }
}
