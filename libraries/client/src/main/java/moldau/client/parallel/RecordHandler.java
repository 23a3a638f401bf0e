package moldau.client.parallel;

import moldau.client.consumer.ConsumerRecord;

/// What a [ParallelConsumer] does with each record. It is called on many virtual threads at once, and may block.
@FunctionalInterface
public interface RecordHandler<K, V> {
    /// The record is done when this returns. An interrupt says that its partition is gone: the call counts for
    /// nothing any more and should end.
    ///
    /// @param record its `deliveryCount()` is the number of this attempt, from 1
    /// @throws Exception to have the record tried again later; an `Error` stops the consumer
    void handle(ConsumerRecord<K, V> record) throws Exception;
}
