package moldau.streams.engine.dsl;

import java.util.HashSet;
import java.util.Set;
import moldau.streams.KeyValue;
import moldau.streams.engine.store.Times;
import moldau.streams.engine.task.Drop;
import moldau.streams.engine.task.NodeContext;
import moldau.streams.engine.task.OperatorTime;
import moldau.streams.kstream.SlidingWindows;
import moldau.streams.kstream.Window;
import moldau.streams.kstream.Windowed;
import moldau.streams.kstream.internals.TimeWindow;
import moldau.streams.processor.api.Processor;
import moldau.streams.processor.api.ProcessorContext;
import moldau.streams.processor.api.ProcessorSupplier;
import moldau.streams.processor.api.Record;
import moldau.streams.state.KeyValueIterator;
import moldau.streams.state.StoreBuilder;
import moldau.streams.state.ValueAndTimestamp;

/// The table that results from a sliding-window aggregation.
///
/// Only aggregates are stored, not records. Each record has a left window, which ends at its timestamp, and a right
/// window, which starts just after it and exists only if it contains other records. With time difference d, a new
/// record at time t
/// - is added to all existing windows that contain t,
/// - gets a left window `[t-d, t]`, which starts from the aggregate of the last window that ended before t,
/// - gets a right window `[t+1, t+1+d]`, with the aggregate that the latest window containing t had before,
/// - and creates the right window of the previous record, if that window does not exist yet.
final class SlidingFoldedRows<K, V, A>
        implements TimeOrSliding.WindowedRows<K, A>,
                ProcessorSupplier<K, V, Windowed<K>, Change<A>> {
    private final Fold<K, V, A> fold;
    private final SlidingWindows windows;
    private final boolean whenClosed;
    private final DslStore store;
    private boolean sendsOldValues;

    /// @param whenClosed emits each window once, when it closes
    SlidingFoldedRows(
            Fold<K, V, A> fold, SlidingWindows windows, boolean whenClosed, DslStore store) {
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

    /// What is known of the windows around a record.
    private final class Around {
        final Set<Long> starts = new HashSet<>();
        /// Result of the latest window that ended before the record.
        ValueAndTimestamp<A> before;
        /// The aggregate of the latest window that contains the record's timestamp, before the record was added.
        ValueAndTimestamp<A> latest;
        /// The timestamp of the previous record; null if the scanned windows have none.
        Long previous;
    }

    private final class Folding implements Processor<K, V, Windowed<K>, Change<A>> {
        private final long difference = windows.timeDifferenceMs();
        private NodeContext task;
        private WindowRows<K, A> rows;
        private WindowResults<K, A> results;
        private OperatorTime time;

        @Override
        public void init(ProcessorContext<Windowed<K>, Change<A>> context) {
            task = (NodeContext) context;
            time = task.operatorTime(store.name());
            rows = WindowRows.of(context, store.name());
            ClosedWindows closing = whenClosed ? new ClosedWindows(context, store) : null;
            results = new WindowResults<>(context, rows, closing, sendsOldValues);
        }

        @Override
        public void process(Record<K, V> record) {
            if (record.key() == null || record.value() == null) {
                task.dropped(Drop.INCOMPLETE);
                return;
            }
            long closeTime = time.advance(record.timestamp()) - windows.gracePeriodMs();
            if (end(record.timestamp()) < closeTime) {
                task.dropped(Drop.LATE);
                return;
            }
            if (record.timestamp() < difference) {
                addEarly(record, closeTime);
                return;
            }
            results.emitClosed(record, closeTime, difference, true);
            add(record, closeTime);
        }

        private void add(Record<K, V> record, long closeTime) {
            long timestamp = record.timestamp();
            Around around = new Around();
            boolean hasLeft = false;
            try (KeyValueIterator<Windowed<K>, ValueAndTimestamp<A>> found = rows.latestFirst(
                    record.key(), Math.max(0, timestamp - difference - difference), timestamp + 1)) {
                while (found.hasNext()) {
                    KeyValue<Windowed<K>, ValueAndTimestamp<A>> row = found.next();
                    long start = row.key.window().start();
                    around.starts.add(start);
                    if (start > timestamp) {
                        continue;
                    }
                    if (end(start) < timestamp) {
                        around.before = row.value;
                        around.previous = row.value.timestamp();
                        break;
                    }
                    update(record, row.key.window(), row.value, closeTime);
                    if (end(start) > timestamp) {
                        around.latest = around.latest == null ? row.value : around.latest;
                    } else {
                        hasLeft = true;
                        if (row.value.timestamp() == timestamp) {
                            // An earlier record with the same timestamp has already created all windows.
                            return;
                        }
                        around.previous = row.value.timestamp();
                    }
                }
            }
            addToRightOfPrevious(record, around, closeTime);
            if (!hasLeft) {
                boolean hasOthers =
                        around.previous != null && around.previous >= timestamp - difference;
                ValueAndTimestamp<A> others = hasOthers ? around.before : null;
                update(record, new TimeWindow(timestamp - difference, timestamp), others,
                        closeTime);
            }
            addRight(record, around);
        }

        /// Adds a record whose timestamp is below the time difference d. All such records share the left window
        /// `[0, d]`.
        private void addEarly(Record<K, V> record, long closeTime) {
            long timestamp = record.timestamp();
            Around around = new Around();
            ValueAndTimestamp<A> first = null;
            try (KeyValueIterator<Windowed<K>, ValueAndTimestamp<A>> found =
                    rows.earliestFirst(record.key(), 0, timestamp + 1)) {
                while (found.hasNext()) {
                    KeyValue<Windowed<K>, ValueAndTimestamp<A>> row = found.next();
                    long start = row.key.window().start();
                    around.starts.add(start);
                    if (start == 0) {
                        first = row.value;
                        around.previous = row.value.timestamp() < timestamp
                                ? (Long) row.value.timestamp() : null;
                    } else if (start <= timestamp) {
                        around.latest = row.value;
                        update(record, row.key.window(), row.value, closeTime);
                    }
                }
            }
            if (around.latest == null) {
                around.latest = first;
            }
            addRight(record, around);
            addToRightOfPrevious(record, around, closeTime);
            update(record, new TimeWindow(0, difference), first, closeTime);
        }

        private void addToRightOfPrevious(Record<K, V> record, Around around, long closeTime) {
            if (around.previous == null) {
                return;
            }
            long start = around.previous + 1;
            if (!around.starts.contains(start) && end(start) >= record.timestamp()) {
                update(record, TimeWindow.ofSize(start, difference), null, closeTime);
            }
        }

        private long end(long start) {
            return Times.sum(start, difference);
        }

        private void addRight(Record<K, V> record, Around around) {
            long start = record.timestamp() + 1;
            ValueAndTimestamp<A> others = around.latest;
            if (!around.starts.contains(start) && others != null
                    && others.timestamp() > record.timestamp()) {
                results.put(record, TimeWindow.ofSize(start, difference),
                        new Change<>(others.value(), null), others.timestamp());
            }
        }

        /// @param row the window's aggregate before this record; null if this is the window's first record
        private void update(
                Record<K, V> record, Window window, ValueAndTimestamp<A> row, long closeTime) {
            if (window.end() < closeTime) {
                task.dropped(Drop.LATE);
                return;
            }
            A oldResult = row == null ? fold.initial() : row.value();
            long timestamp = row == null
                    ? record.timestamp() : Math.max(record.timestamp(), row.timestamp());
            A result = fold.add(record.key(), record.value(), oldResult);
            results.put(record, window, new Change<>(result, oldResult), timestamp);
        }
    }
}
