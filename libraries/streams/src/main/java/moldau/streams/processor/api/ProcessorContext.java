package moldau.streams.processor.api;

/// The surroundings of a [Processor].
public interface ProcessorContext<KForward, VForward> extends ProcessingContext {
    /// Gives a record to all children, one whole subtree after the other, before it returns.
    <K extends KForward, V extends VForward> void forward(Record<K, V> record);

    /// Gives a record to the child named so.
    <K extends KForward, V extends VForward> void forward(Record<K, V> record, String childName);
}
