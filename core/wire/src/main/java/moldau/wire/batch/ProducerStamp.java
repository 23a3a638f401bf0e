package moldau.wire.batch;

import java.nio.ByteBuffer;

/// What the header of a batch says about the producer that sent it.
///
/// @param sequence of the batch's first record
public record ProducerStamp(long producerId, short epoch, int sequence) {
    /// The stamp of a batch that names no producer.
    public static final ProducerStamp NONE =
            new ProducerStamp(Batch.NO_PRODUCER_ID, Batch.NO_PRODUCER_EPOCH, Batch.NO_SEQUENCE);

    /// Reads the header at the buffer's position. The batch need not have been validated.
    ///
    /// @param records may be null or hold anything: without a whole header the result is [#NONE]
    public static ProducerStamp of(ByteBuffer records) {
        if (records == null || records.remaining() < Batch.HEADER_SIZE) return NONE;
        int at = records.position();
        long producerId = records.getLong(at + Batch.AT_PRODUCER_ID);
        if (records.get(at + Batch.AT_MAGIC) != Batch.MAGIC || producerId < 0) return NONE;
        return new ProducerStamp(producerId, records.getShort(at + Batch.AT_PRODUCER_EPOCH),
                records.getInt(at + Batch.AT_BASE_SEQUENCE));
    }
}
