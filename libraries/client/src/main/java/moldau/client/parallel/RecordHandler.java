package moldau.client.parallel;

import moldau.client.consumer.ConsumerRecord;

/// Processes the records of a [ParallelConsumer]. It is called on many virtual threads at once, and may block.
@FunctionalInterface
public interface RecordHandler<K, V> {
    /// Processes one record, which is finished when this method returns. An interrupt means that the consumer no longer
    /// has the partition. The result is then ignored, and the method should return.
    ///
    /// @param record its `deliveryCount()` is the number of this attempt, starting at 1
    /// @throws Exception to retry the record later; an `Error` stops the consumer
    void handle(ConsumerRecord<K, V> record) throws Exception;
}
