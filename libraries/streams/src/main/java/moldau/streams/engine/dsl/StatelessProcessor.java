package moldau.streams.engine.dsl;

import moldau.streams.processor.api.Processor;
import moldau.streams.processor.api.ProcessorContext;
import moldau.streams.processor.api.ProcessorSupplier;
import moldau.streams.processor.api.Record;

/// A stateless processor that applies one action to each record.
final class StatelessProcessor<KIn, VIn, KOut, VOut> implements Processor<KIn, VIn, KOut, VOut> {
    /// The action that processes one record.
    interface Action<KIn, VIn, KOut, VOut> {
        /// @param next the context through which to forward results
        void on(Record<KIn, VIn> record, ProcessorContext<KOut, VOut> next);
    }

    private final Action<KIn, VIn, KOut, VOut> action;
    private ProcessorContext<KOut, VOut> next;

    private StatelessProcessor(Action<KIn, VIn, KOut, VOut> action) {
        this.action = action;
    }

    static <KIn, VIn, KOut, VOut> ProcessorSupplier<KIn, VIn, KOut, VOut> of(
            Action<KIn, VIn, KOut, VOut> action) {
        return () -> new StatelessProcessor<>(action);
    }

    @Override
    public void init(ProcessorContext<KOut, VOut> context) {
        next = context;
    }

    @Override
    public void process(Record<KIn, VIn> record) {
        action.on(record, next);
    }
}
