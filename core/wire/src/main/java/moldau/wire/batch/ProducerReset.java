package moldau.wire.batch;

import java.nio.ByteBuffer;
import java.util.List;

/// The control batch that makes every replica of a log forget all producers that wrote before it.
///
/// Every cluster gives out producer ids from 0. After batches were copied from another cluster, the first batch of a
/// local producer could therefore be taken for a duplicate and dropped. This batch stands between the two.
///
/// Its control type is one that Apache Kafka does not know, so clients skip it. It has no producer, so compaction keeps
/// it. A mark in the unused sequence field lets a scan that reads only headers recognize it.
public final class ProducerReset {
    private static final short TYPE = 10_000;
    private static final int MARK = 0x4d505253;

    private ProducerReset() {}

    /// Returns the batch in a heap buffer of its own.
    public static ByteBuffer batch(long timestampMs) {
        try (BatchBuilder builder = new BatchBuilder()) {
            ByteBuffer key = ByteBuffer.allocate(2 * Short.BYTES).putShort(Short.BYTES, TYPE);
            builder.append(timestampMs, key, ByteBuffer.allocate(Short.BYTES), List.of());
            return builder.build(Head.DEFAULT.withControl(true)
                    .withProducer(Batch.NO_PRODUCER_ID, Batch.NO_PRODUCER_EPOCH, MARK));
        }
    }

    /// Needs only the header of `batch`.
    public static boolean is(Batch batch) {
        return batch.isControl() && !batch.hasProducerId() && batch.baseSequence() == MARK;
    }
}
