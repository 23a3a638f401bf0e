package moldau.streams.processor.api;

/// A processor that cannot change keys, so that what it gives on is still partitioned by them.
public interface FixedKeyProcessor<KIn, VIn, VOut> {
    default void init(FixedKeyProcessorContext<KIn, VOut> context) {}

    void process(FixedKeyRecord<KIn, VIn> record);

    default void close() {}
}
