package moldau.streams.processor.api;

/// The context of a [Processor].
public interface ProcessorContext<KForward, VForward> extends ProcessingContext {
    /// Forwards a record to all children. Each child's whole subtree processes it before this method returns.
    <K extends KForward, V extends VForward> void forward(Record<K, V> record);

    /// Forwards a record to the child with this name.
    <K extends KForward, V extends VForward> void forward(Record<K, V> record, String childName);
}
