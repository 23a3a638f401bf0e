package moldau.client.engine.share;

import moldau.client.TopicPartition;
import moldau.wire.batch.Batch;
import moldau.wire.batch.Records;

/// What a record that a share group delivers becomes, made where its bytes lie. What it throws, a poll throws.
@FunctionalInterface
public interface DeliveryShape<R> {
    /// @param at the record, borrowed until this returns
    /// @param deliveries how often it has been delivered, this time included
    R of(TopicPartition partition, Batch batch, Records at, short deliveries);
}
