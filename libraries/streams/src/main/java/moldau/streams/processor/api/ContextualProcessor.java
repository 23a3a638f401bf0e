package moldau.streams.processor.api;

/// A [Processor] that keeps its context.
public abstract class ContextualProcessor<KIn, VIn, KOut, VOut>
        implements Processor<KIn, VIn, KOut, VOut> {
    private ProcessorContext<KOut, VOut> context;

    protected ContextualProcessor() {}

    @Override
    public void init(ProcessorContext<KOut, VOut> context) {
        this.context = context;
    }

    /// Returns the context, which is null before [#init].
    protected final ProcessorContext<KOut, VOut> context() {
        return context;
    }
}
