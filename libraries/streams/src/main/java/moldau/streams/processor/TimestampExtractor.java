package moldau.streams.processor;

import moldau.client.consumer.ConsumerRecord;

/// Says what time it was when an event happened. Windows, joins and stream time go by its answer.
public interface TimestampExtractor {
    /// @param record with its key and value as objects
    /// @param partitionTime the largest timestamp seen in the partition so far, or -1
    /// @return milliseconds since the epoch; a negative number drops the record
    long extract(ConsumerRecord<Object, Object> record, long partitionTime);
}
