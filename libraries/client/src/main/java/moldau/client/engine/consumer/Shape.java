package moldau.client.engine.consumer;

import moldau.client.Received;
import moldau.client.TopicPartition;
import moldau.wire.batch.Batch;
import moldau.wire.batch.Records;

/// Converts records directly from the fetched bytes, so that no array has to be allocated for each key and value.
///
/// If it throws, the consumer stops before that record. Each poll throws the same exception until the
/// program seeks.
public interface Shape<R> {
    /// Copies each record into a [Received].
    Shape<Received> RECEIVED = (partition, batch, at) -> new Received(partition.topic(), partition.partition(),
            at.offset(), at.timestamp(), batch.isAppendTime(), at.keyBytes(), at.valueBytes(), at.headers(),
            batch.leaderEpoch());

    /// Converts one record.
    ///
    /// @param at the record, which is valid only during this call
    R of(TopicPartition partition, Batch batch, Records at);
}
