package moldau.http;

import moldau.client.Received;
import moldau.client.Shape;
import moldau.client.TopicPartition;
import moldau.client.engine.consumer.BoundedShape;
import moldau.http.ServiceMemory.Charge;
import moldau.http.ServiceMemory.Use;
import moldau.wire.batch.Batch;
import moldau.wire.batch.Records;

/// The memory of the one record that a reader is working on: unpacked, decoded and written as text. It is given back
/// when the next record begins. For one thread at a time.
public final class RecordMemory implements AutoCloseable {
    /// So much is part of what every reader costs, so that ordinary records need no lock and never wait.
    public static final int PREPAID_BYTES = 96 << 10;
    /// Beside the window through which it is unpacked, a record has its own arrays, and text of two bytes a character
    /// is made of them and copied.
    private static final int COPIES = 4;
    /// A decoder asks for a few bytes at a time.
    private static final int STEP_BYTES = 32 << 10;
    private static final int HEADER_BYTES = 256;

    private final Charge charge;
    private final long recordBytesMax;
    private final int pieceBytesMax;
    /// What the means to unpack have grown to.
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

    /// Begins the next record, before it is unpacked.
    ///
    /// @return false if it is too large for this node
    /// @throws Refusal if others hold the memory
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

    /// Charges what is about to be made of the record.
    ///
    /// @throws RecordTooLarge if this node never has so much
    /// @throws Refusal if others hold the memory
    public void need(long bytes) {
        assert current != null : "no record is being read";
        if (bytes > recordBytesMax - recordBytes) {
            throw new RecordTooLarge(current.topic(), current.partition(), current.offset());
        }
        recordBytes += bytes;
        settle();
    }

    /// Nothing that was unpacked is held any more.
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
