package moldau.streams.processor.internals;

import moldau.client.consumer.ConsumerRecord;

/// The place where OpenTelemetry's and Datadog's agents trace the processing of a record. They find this class and
/// those that it uses by their names and signatures, which must therefore stay as they are. The tasks themselves are in
/// the engine, and come here only when an agent is present.
public final class StreamTask {

    private final ConsumerRecord<?, ?> record;
    private final ProcessorNode source;
    private final Runnable processing;

    public StreamTask(ConsumerRecord<?, ?> record, String source, Runnable processing) {
        this.record = record;
        this.source = new ProcessorNode(source);
        this.processing = processing;
    }

    /// An agent ends the record's span when this method returns or throws.
    public void process() {
        updateProcessorContext(PartitionGroup.nextRecord(record), source);
        processing.run();
    }

    /// Datadog's agent puts the beginning of its span here.
    private void updateProcessorContext(StampedRecord taken, ProcessorNode node) {}
}
