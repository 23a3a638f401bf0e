package moldau.streams.engine.task;

import moldau.streams.processor.api.Record;

/// The runtime instance of a processor or sink node.
abstract sealed class TaskStep permits ProcessorStep, SinkStep {
    static final TaskStep[] NONE = {};

    final String name;

    TaskStep(String name) {
        this.name = name;
    }

    abstract void process(Record<Object, Object> record);
}
