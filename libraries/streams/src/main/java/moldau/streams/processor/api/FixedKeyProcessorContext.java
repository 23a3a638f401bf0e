package moldau.streams.processor.api;

/// The surroundings of a [FixedKeyProcessor].
public interface FixedKeyProcessorContext<KForward, VForward> extends ProcessingContext {
    /// Gives a record to all children, one whole subtree after the other.
    <K extends KForward, V extends VForward> void forward(FixedKeyRecord<K, V> record);

    /// Gives a record to the child named so.
    <K extends KForward, V extends VForward> void forward(
            FixedKeyRecord<K, V> record, String childName);
}
