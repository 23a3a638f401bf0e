package moldau.streams.processor.api;

/// One node at work in one task: eats records, gives on others.
public interface Processor<KIn, VIn, KOut, VOut> {
    /// Called once, before the first record; the place to fetch stores and schedule punctuators.
    default void init(ProcessorContext<KOut, VOut> context) {}

    void process(Record<KIn, VIn> record);

    /// Called once, at the end. Stores are closed by the library.
    default void close() {}
}
