package moldau.streams.processor.api;

/// A [FixedKeyProcessor] that keeps its context.
public abstract class ContextualFixedKeyProcessor<KIn, VIn, VOut>
        implements FixedKeyProcessor<KIn, VIn, VOut> {
    private FixedKeyProcessorContext<KIn, VOut> context;

    protected ContextualFixedKeyProcessor() {}

    @Override
    public void init(FixedKeyProcessorContext<KIn, VOut> context) {
        this.context = context;
    }

    /// Returns the context, which is null before [#init].
    protected final FixedKeyProcessorContext<KIn, VOut> context() {
        return context;
    }
}
