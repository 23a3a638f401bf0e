package moldau.streams.processor.api;

/// What a [ProcessorWrapper] returns.
public interface WrappedProcessorSupplier<KIn, VIn, KOut, VOut>
        extends ProcessorSupplier<KIn, VIn, KOut, VOut> {}
