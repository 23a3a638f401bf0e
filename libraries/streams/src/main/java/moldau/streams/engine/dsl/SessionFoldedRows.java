package moldau.streams.engine.dsl;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import moldau.streams.KeyValue;
import moldau.streams.engine.store.Times;
import moldau.streams.engine.task.Drop;
import moldau.streams.engine.task.NodeContext;
import moldau.streams.engine.task.OperatorTime;
import moldau.streams.kstream.Merger;
import moldau.streams.kstream.SessionWindows;
import moldau.streams.kstream.Window;
import moldau.streams.kstream.Windowed;
import moldau.streams.kstream.internals.SessionWindow;
import moldau.streams.processor.api.Processor;
import moldau.streams.processor.api.ProcessorContext;
import moldau.streams.processor.api.ProcessorSupplier;
import moldau.streams.processor.api.Record;
import moldau.streams.state.KeyValueIterator;
import moldau.streams.state.StoreBuilder;
import moldau.streams.state.ValueAndTimestamp;

/// The table that results from a session-window aggregation. When a record merges sessions, a tombstone is emitted for
/// each of them, followed by the merged session.
final class SessionFoldedRows<K, V, A>
        implements Rows<Windowed<K>, A>, ProcessorSupplier<K, V, Windowed<K>, Change<A>> {
    private final Fold<K, V, A> fold;
    private final Merger<? super K, A> merger;
    private final SessionWindows windows;
    private final boolean whenClosed;
    private final DslStore store;
    private boolean sendsOldValues;

    /// @param merger makes one result of two sessions
    /// @param whenClosed emits each session once, when it closes
    SessionFoldedRows(
            Fold<K, V, A> fold, Merger<? super K, A> merger, SessionWindows windows,
            boolean whenClosed, DslStore store) {
        this.fold = fold;
        this.merger = merger;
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
    public boolean isVersioned() {
        return false;
    }

    @Override
    public Set<StoreBuilder<?>> stores() {
        return Set.of(store);
    }

    @Override
    public RowLookup.Source<Windowed<K>, A> lookups() {
        return new SessionLookup<>(store.name());
    }

    /// Looks up session aggregates. The timestamp of a result is the session's end.
    private record SessionLookup<K, A>(String storeName) implements RowLookup.Source<Windowed<K>, A> {
        @Override
        public Set<String> stores() {
            return Set.of(storeName);
        }

        @Override
        public RowLookup<Windowed<K>, A> open(ProcessorContext<?, ?> context) {
            SessionRows<K, A> rows = SessionRows.of(context, storeName);
            return new RowLookup<>() {
                @Override
                public ValueAndTimestamp<A> get(Windowed<K> session) {
                    return ValueAndTimestamp.make(rows.get(session), session.window().end());
                }

                @Override
                public ValueAndTimestamp<A> get(Windowed<K> session, long timestamp) {
                    throw new UnsupportedOperationException(
                            "The store " + storeName + " is not versioned");
                }

                @Override
                public boolean isVersioned() {
                    return false;
                }
            };
        }
    }

    @Override
    public Processor<K, V, Windowed<K>, Change<A>> get() {
        return new Folding();
    }

    private final class Folding implements Processor<K, V, Windowed<K>, Change<A>> {
        private ProcessorContext<Windowed<K>, Change<A>> next;
        private NodeContext task;
        private SessionRows<K, A> rows;
        private UpdateForwarder<Windowed<K>, A> updates;
        private ClosedWindows closing;
        private OperatorTime time;

        @Override
        public void init(ProcessorContext<Windowed<K>, Change<A>> context) {
            next = context;
            task = (NodeContext) context;
            time = task.operatorTime(store.name());
            rows = SessionRows.of(context, store.name());
            if (whenClosed) {
                closing = new ClosedWindows(context, store);
            } else {
                updates = new UpdateForwarder<>(context, rows.store(), sendsOldValues,
                        (session, _) -> session.window().end());
            }
        }

        /// Records with null values are not dropped, but passed to the aggregator.
        @Override
        public void process(Record<K, V> record) {
            K key = record.key();
            if (key == null) {
                task.dropped(Drop.INCOMPLETE);
                return;
            }
            long timestamp = record.timestamp();
            long closeTime = time.advance(timestamp) - Times.sum(windows.gracePeriodMs(), windows.inactivityGap());
            emitClosed(record, closeTime);
            // A cache, or a store on disk that was just opened, still shows sessions that are beyond the retention.
            long earliestEnd = Math.max(timestamp - windows.inactivityGap(), Times.sum(closeTime, -store.spareMs()));
            List<KeyValue<Windowed<K>, A>> joined = new ArrayList<>();
            long start = timestamp;
            long end = timestamp;
            A result = fold.initial();
            try (KeyValueIterator<Windowed<K>, A> found =
                    rows.around(key, earliestEnd, Times.sum(timestamp, windows.inactivityGap()))) {
                while (found.hasNext()) {
                    KeyValue<Windowed<K>, A> session = found.next();
                    joined.add(session);
                    result = merger.apply(key, result, session.value);
                    Window window = session.key.window();
                    start = Math.min(start, window.start());
                    end = Math.max(end, window.end());
                }
            }
            if (end < closeTime) {
                task.dropped(Drop.LATE);
            } else {
                if (start != timestamp || end != timestamp) {
                    joined.forEach(session -> put(session.key, new Change<>(null, session.value)));
                }
                put(new Windowed<>(key, new SessionWindow(start, end)),
                        new Change<>(fold.add(key, record.value(), result), null));
            }
        }

        private void put(Windowed<K> session, Change<A> change) {
            rows.put(session, change.newValue());
            if (updates != null) {
                updates.send(session, change, session.window().end());
            }
        }

        private void emitClosed(Record<K, V> cause, long closeTime) {
            if (closing == null || !closing.isDue(closeTime) || closeTime < 1) {
                return;
            }
            try (KeyValueIterator<Windowed<K>, A> closed =
                    rows.ended(Math.max(0, closing.last()), closeTime - 1)) {
                while (closed.hasNext()) {
                    KeyValue<Windowed<K>, A> session = closed.next();
                    next.forward(new Record<>(session.key, new Change<>(session.value, null),
                            session.key.window().end(), cause.headers()));
                }
            }
            closing.emittedUntil(closeTime);
        }
    }
}
