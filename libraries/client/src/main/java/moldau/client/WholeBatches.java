package moldau.client;

import moldau.wire.batch.Batch;

/// What batches become as they are read, for programs that walk batches themselves. A consumer from
/// [Consumer#openForBatches] hands out and counts batches instead of records. Their checksums are checked, and markers
/// and aborted batches are left out as usual.
public interface WholeBatches<R> {
    /// @param batch borrowed until this returns; it may begin before the consumer's position
    R of(TopicPartition partition, Batch batch);
}
