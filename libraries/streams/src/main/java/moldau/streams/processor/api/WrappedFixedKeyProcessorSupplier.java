package moldau.streams.processor.api;

/// What a [ProcessorWrapper] returns.
public interface WrappedFixedKeyProcessorSupplier<KIn, VIn, VOut>
        extends FixedKeyProcessorSupplier<KIn, VIn, VOut> {}
