package moldau.streams.processor.internals;

import moldau.client.consumer.ConsumerRecord;

/// Shows a tracing agent which record [StreamTask] is about to process.
final class PartitionGroup {
    private PartitionGroup() {}

    /// The agent reads the result, and continues the trace that is in the record's headers.
    static StampedRecord nextRecord(ConsumerRecord<?, ?> record) {
        return new StampedRecord(record);
    }
}
