package moldau.streams.engine.task;

import moldau.streams.engine.metrics.TaskMeters;
import moldau.streams.engine.topology.TopologyNode;
import moldau.streams.errors.TaskCorruptedException;
import moldau.streams.errors.TaskMigratedException;
import moldau.streams.errors.TopologyException;
import moldau.streams.processor.api.FixedKeyProcessor;
import moldau.streams.processor.api.FixedKeyProcessorContext;
import moldau.streams.processor.api.FixedKeyProcessorSupplier;
import moldau.streams.processor.api.InternalFixedKeyRecordFactory;
import moldau.streams.processor.api.Processor;
import moldau.streams.processor.api.ProcessorContext;
import moldau.streams.processor.api.ProcessorSupplier;
import moldau.streams.processor.api.Record;

/// The runtime node of a processor.
final class ProcessorStep extends TaskStep {
    private final Processor<Object, Object, Object, Object> processor;
    private final WorkContext context;
    /// Null unless this is a terminal node.
    private TaskMeters.NodeMeters meters;

    ProcessorStep(WorkContext context, Processor<Object, Object, Object, Object> processor) {
        super(context.name);
        this.context = context;
        this.processor = processor;
    }

    /// Creates a node's processor. A `FixedKeyProcessor` is wrapped in an ordinary one.
    static Processor<Object, Object, Object, Object> made(TopologyNode.Worker node) {
        @SuppressWarnings("unchecked")
        Processor<Object, Object, Object, Object> processor = switch (node.supplier()) {
            case ProcessorSupplier<?, ?, ?, ?> supplier ->
                    (Processor<Object, Object, Object, Object>) supplier.get();
            case FixedKeyProcessorSupplier<?, ?, ?> supplier -> new FixedKey(
                    (FixedKeyProcessor<Object, Object, Object>) supplier.get());
            default -> throw new TopologyException("The supplier of " + node.name() + " did not create a processor: "
                    + node.supplier().getClass().getName());
        };
        return processor;
    }

    void init() {
        if (context.isTerminal()) meters = context.task.meters.node(name, false);
        try {
            processor.init(context);
        } catch (Exception thrown) {
            throw UserCode.ofTask("Processor " + name + " could not start", thrown);
        }
    }

    @Override
    void process(Record<Object, Object> record) {
        try {
            processor.process(record);
            if (meters != null) meters.reached(context.currentSystemTimeMs() - record.timestamp());
        } catch (Failed | TaskCorruptedException | TaskMigratedException already) {
            throw already;
        } catch (Exception thrown) {
            context.task.failures.processing(name, record, thrown);
            context.task.now.forwarded(record.timestamp(), record.headers());
        }
    }

    void close() {
        try {
            processor.close();
        } catch (Exception thrown) {
            throw UserCode.ofTask("Processor " + name + " could not close", thrown);
        }
    }

    private record FixedKey(FixedKeyProcessor<Object, Object, Object> processor)
            implements Processor<Object, Object, Object, Object> {
        @Override
        @SuppressWarnings("unchecked")
        public void init(ProcessorContext<Object, Object> context) {
            processor.init((FixedKeyProcessorContext<Object, Object>) context);
        }

        @Override
        public void process(Record<Object, Object> record) {
            processor.process(InternalFixedKeyRecordFactory.create(record));
        }

        @Override
        public void close() {
            processor.close();
        }
    }
}
