package moldau.http;

import moldau.client.Received;
import moldau.client.TopicPartition;
import moldau.client.engine.consumer.BoundedShape;
import moldau.client.engine.consumer.Shape;
import moldau.http.ServiceMemory.Charge;
import moldau.http.ServiceMemory.Use;
import moldau.wire.batch.Batch;
import moldau.wire.batch.Records;

/// Accounts for the memory of the record that a reader is decompressing, decoding and rendering. The memory is released
/// when the next record begins. Not thread-safe.
public final class RecordMemory implements AutoCloseable {
    /// The memory that every reader reserves in advance, so that records of ordinary size need no lock and never wait.
    public static final int PREPAID_BYTES = 96 << 10;
    /// The memory reserved per byte of a record, besides the decompression buffer. It covers the record's arrays, the
    /// text made from them at two bytes per character, and copying.
    private static final int COPIES = 4;
    /// Memory is reserved in steps of this size, because decoders request only a few bytes at a time.
    private static final int STEP_BYTES = 32 << 10;
    private static final int HEADER_BYTES = 256;

    private final Charge charge;
    private final long recordBytesMax;
    private final int pieceBytesMax;
    /// The sizes to which the decompression buffers have grown.
    private long windowBytes;
    private long blockBytes;
    private long recordBytes;
    private Received current;

    public RecordMemory(ServiceMemory memory) {
        charge = memory.open(Use.RECORDS);
        recordBytesMax = memory.totalBytes() / 2;
        pieceBytesMax = Math.clamp(memory.totalBytes() / 6, BoundedShape.PIECE_BYTES_MIN, Integer.MAX_VALUE);
    }

    /// See [Records#Records(int)].
    public int pieceBytesMax() {
        return pieceBytesMax;
    }

    /// Reserves memory for the next record, before it is decompressed.
    ///
    /// @return false if the record is too large for this node
    /// @throws Refusal if other requests hold the memory
    public boolean admits(Records before, int size) {
        current = null;
        blockBytes = before.blockBytes();
        boolean fits = (1L + COPIES) * size <= recordBytesMax;
        recordBytes = fits ? (long) COPIES * size : 0;
        if (fits) windowBytes = Math.max(windowBytes, size);
        settle();
        return fits;
    }

    /// Copies the record that was admitted.
    ///
    /// @return null if it has too many headers for this node
    public Received copy(TopicPartition partition, Batch batch, Records at) {
        long headerBytes = (long) at.headerCount() * HEADER_BYTES;
        if (headerBytes > pieceBytesMax) return null;
        recordBytes += headerBytes;
        settle();
        return current = Shape.RECEIVED.of(partition, batch, at);
    }

    /// Reserves more memory for decoding or rendering the current record.
    ///
    /// @throws RecordTooLarge if that exceeds this node's limit for one record
    /// @throws Refusal if other requests hold the memory
    public void need(long bytes) {
        assert current != null : "no record is being read";
        if (bytes > recordBytesMax - recordBytes) {
            throw new RecordTooLarge(current.topic(), current.partition(), current.offset());
        }
        recordBytes += bytes;
        settle();
    }

    long heldBytes() {
        return charge.held();
    }

    /// Releases the memory of the current record and of the decompression buffers.
    public void release() {
        windowBytes = 0;
        blockBytes = 0;
        recordBytes = 0;
        current = null;
        settle();
    }

    private void settle() {
        long wanted = Math.ceilDiv(Math.max(0, windowBytes + blockBytes + recordBytes - PREPAID_BYTES), STEP_BYTES)
                * STEP_BYTES;
        if (wanted > charge.held()) charge.add(wanted - charge.held());
        else charge.shrinkTo(wanted);
    }

    @Override
    public void close() {
        charge.close();
    }
}
