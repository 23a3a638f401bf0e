package moldau.streams.processor;

import moldau.client.consumer.ConsumerRecord;

/// Determines the event time of a record. Windows, joins and stream time use this time.
public interface TimestampExtractor {
    /// Returns a record's timestamp.
    ///
    /// @param record the record, with its key and value deserialized
    /// @param partitionTime the largest timestamp seen in the partition so far, or -1
    /// @return epoch milliseconds; a negative number drops the record
    long extract(ConsumerRecord<Object, Object> record, long partitionTime);
}
