package moldau.streams.processor;

import moldau.client.consumer.ConsumerRecord;

/// The timestamp a record was written with; subclasses say what to do with a negative one. Kafka's
/// hierarchy is kept because programs extend its leaves.
abstract class ExtractRecordMetadataTimestamp implements TimestampExtractor {
    @Override
    public long extract(ConsumerRecord<Object, Object> record, long partitionTime) {
        long timestamp = record.timestamp();
        return timestamp < 0 ? onInvalidTimestamp(record, timestamp, partitionTime) : timestamp;
    }

    /// @param recordTimestamp the negative one
    /// @param partitionTime the largest timestamp seen in the partition so far, or -1
    public abstract long onInvalidTimestamp(
            ConsumerRecord<Object, Object> record, long recordTimestamp, long partitionTime);
}
