package moldau.streams.engine.dsl;

import java.util.Map;
import java.util.Set;
import moldau.streams.engine.task.Drop;
import moldau.streams.engine.task.NodeContext;
import moldau.streams.engine.task.OperatorTime;
import moldau.streams.kstream.TimeWindows;
import moldau.streams.kstream.Window;
import moldau.streams.kstream.Windowed;
import moldau.streams.kstream.Windows;
import moldau.streams.kstream.internals.TimeWindow;
import moldau.streams.processor.api.Processor;
import moldau.streams.processor.api.ProcessorContext;
import moldau.streams.processor.api.ProcessorSupplier;
import moldau.streams.processor.api.Record;
import moldau.streams.state.StoreBuilder;
import moldau.streams.state.ValueAndTimestamp;

/// The table that results from an aggregation over tumbling, hopping, unlimited or custom windows.
final class WindowFoldedRows<K, V, A>
        implements TimeOrSliding.WindowedRows<K, A>,
                ProcessorSupplier<K, V, Windowed<K>, Change<A>> {
    private final Fold<K, V, A> fold;
    private final Windows<?> windows;
    private final boolean whenClosed;
    private final DslStore store;
    private boolean sendsOldValues;

    /// @param whenClosed emits each window once, when it closes
    WindowFoldedRows(
            Fold<K, V, A> fold, Windows<?> windows, boolean whenClosed, DslStore store) {
        this.fold = fold;
        this.windows = windows;
        this.whenClosed = whenClosed;
        this.store = store;
    }

    @Override
    public boolean sendOldValues(boolean force) {
        sendsOldValues = true;
        return true;
    }

    @Override
    public RowLookup.Source<Windowed<K>, A> lookups() {
        return new WindowLookup<>(store.name());
    }

    @Override
    public boolean isVersioned() {
        return false;
    }

    @Override
    public Set<StoreBuilder<?>> stores() {
        return Set.of(store);
    }

    @Override
    public Processor<K, V, Windowed<K>, Change<A>> get() {
        return new Folding();
    }

    private final class Folding implements Processor<K, V, Windowed<K>, Change<A>> {
        private NodeContext task;
        private WindowRows<K, A> rows;
        private WindowResults<K, A> results;
        private OperatorTime time;

        @Override
        public void init(ProcessorContext<Windowed<K>, Change<A>> context) {
            task = (NodeContext) context;
            time = task.operatorTime(store.name());
            rows = WindowRows.of(context, store.name());
            results = new WindowResults<>(context, rows, whenClosed ? closing(context) : null, sendsOldValues);
        }

        private ClosedWindows closing(ProcessorContext<?, ?> context) {
            return windows instanceof TimeWindows aligned
                    ? new ClosedWindows(context, store, aligned.sizeMs, aligned.advanceMs)
                    : new ClosedWindows(context, store);
        }

        /// Records with null values are not dropped, but passed to the aggregator.
        @Override
        public void process(Record<K, V> record) {
            if (record.key() == null) {
                task.dropped(Drop.INCOMPLETE);
                return;
            }
            long timestamp = record.timestamp();
            long closeTime = time.advance(timestamp) - windows.gracePeriodMs();
            results.emitClosed(record, closeTime, windows.size(), false);
            if (windows instanceof TimeWindows aligned) {
                for (long start = aligned.firstStart(timestamp); start >= 0 && start <= timestamp;
                        start += aligned.advanceMs) {
                    add(record, TimeWindow.ofSize(start, aligned.sizeMs), closeTime);
                }
            } else {
                for (Map.Entry<Long, ? extends Window> each
                        : windows.windowsFor(timestamp).entrySet()) {
                    add(record, each.getValue(), closeTime);
                }
            }
        }

        private void add(Record<K, V> record, Window window, long closeTime) {
            if (window.end() <= closeTime) {
                task.dropped(Drop.LATE);
                return;
            }
            ValueAndTimestamp<A> row = rows.get(record.key(), window.start());
            A oldResult = row == null ? fold.initial() : row.value();
            long timestamp = row == null
                    ? record.timestamp() : Math.max(record.timestamp(), row.timestamp());
            A result = fold.add(record.key(), record.value(), oldResult);
            results.put(record, window, new Change<>(result, oldResult), timestamp);
        }
    }
}
