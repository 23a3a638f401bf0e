package moldau.streams.processor.api;

/// The context of a [FixedKeyProcessor].
public interface FixedKeyProcessorContext<KForward, VForward> extends ProcessingContext {
    /// Forwards a record to all children. Each child's whole subtree processes it before the next child does.
    <K extends KForward, V extends VForward> void forward(FixedKeyRecord<K, V> record);

    /// Forwards a record to the child with this name.
    <K extends KForward, V extends VForward> void forward(
            FixedKeyRecord<K, V> record, String childName);
}
