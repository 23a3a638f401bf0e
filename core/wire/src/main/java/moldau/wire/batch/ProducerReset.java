package moldau.wire.batch;

import java.nio.ByteBuffer;

/// The control batch that makes every replica of a log forget all producers that wrote before it.
///
/// Every cluster gives out producer ids from 0. After batches were copied from another cluster, the first batch of a
/// local producer could therefore be taken for a duplicate and dropped. This batch stands between the two.
///
/// It takes one offset and has no record, because some clients hand control records to the application. Logs of release
/// 0.4.0 have it with one record of an unknown control type. It has no producer, so compaction keeps it. A mark in the
/// unused sequence field identifies it.
public final class ProducerReset {
    private static final int MARK = 0x4d505253;

    private ProducerReset() {}

    /// Returns the batch in a heap buffer of its own.
    public static ByteBuffer batch() {
        try (BatchBuilder builder = new BatchBuilder()) {
            return builder.build(Head.DEFAULT.withControl(true)
                    .withProducer(Batch.NO_PRODUCER_ID, Batch.NO_PRODUCER_EPOCH, MARK), 0);
        }
    }

    /// Needs only the header of `batch`.
    public static boolean is(Batch batch) {
        return batch.isControl() && !batch.hasProducerId() && batch.baseSequence() == MARK;
    }
}
