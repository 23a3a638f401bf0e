package moldau.streams.processor.internals;

import moldau.client.consumer.ConsumerRecord;

/// The place where OpenTelemetry's agent traces the processing of a record. The agent finds this class,
/// [PartitionGroup] and [StampedRecord] by their names and signatures, which must therefore stay as they are. The
/// tasks themselves are in the engine, and come here only when the agent is present.
public final class StreamTask {
    private StreamTask() {}

    /// The agent begins a span when the record is taken, and ends it when this method returns or throws.
    public static void process(ConsumerRecord<?, ?> record, Runnable processing) {
        PartitionGroup.nextRecord(record);
        processing.run();
    }
}
