package moldau.client;

import moldau.wire.batch.Batch;
import moldau.wire.batch.Records;

/// A [Shape] for programs that walk batches themselves. [Consumer#poll] then hands out and counts batches instead of
/// records. Their checksums are checked, and markers and aborted batches are left out as usual.
public interface WholeBatches<R> extends Shape<R> {
    /// @param batch borrowed until this returns; it may begin before the consumer's position
    R of(TopicPartition partition, Batch batch);

    @Override
    default R of(TopicPartition partition, Batch batch, Records at) {
        throw new UnsupportedOperationException("this shape takes whole batches");
    }
}
