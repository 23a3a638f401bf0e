package moldau.streams.processor.api;

/// Processes the records of one node in one task, and forwards results to the node's children.
public interface Processor<KIn, VIn, KOut, VOut> {
    /// Is called once, before the first record. Get stores and schedule punctuators here.
    default void init(ProcessorContext<KOut, VOut> context) {}

    void process(Record<KIn, VIn> record);

    /// Is called once, when the task closes. Do not close stores here, because the library does that.
    default void close() {}
}
