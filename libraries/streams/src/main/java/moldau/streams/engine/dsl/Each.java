package moldau.streams.engine.dsl;

import moldau.streams.processor.api.Processor;
import moldau.streams.processor.api.ProcessorContext;
import moldau.streams.processor.api.ProcessorSupplier;
import moldau.streams.processor.api.Record;

/// A stateless processor that applies one action to each record.
final class Each<KIn, VIn, KOut, VOut> implements Processor<KIn, VIn, KOut, VOut> {
    /// The action that processes one record.
    interface Deed<KIn, VIn, KOut, VOut> {
        /// @param next the context through which to forward results
        void on(Record<KIn, VIn> record, ProcessorContext<KOut, VOut> next);
    }

    private final Deed<KIn, VIn, KOut, VOut> deed;
    private ProcessorContext<KOut, VOut> next;

    private Each(Deed<KIn, VIn, KOut, VOut> deed) {
        this.deed = deed;
    }

    static <KIn, VIn, KOut, VOut> ProcessorSupplier<KIn, VIn, KOut, VOut> of(
            Deed<KIn, VIn, KOut, VOut> deed) {
        return () -> new Each<>(deed);
    }

    @Override
    public void init(ProcessorContext<KOut, VOut> context) {
        next = context;
    }

    @Override
    public void process(Record<KIn, VIn> record) {
        deed.on(record, next);
    }
}
