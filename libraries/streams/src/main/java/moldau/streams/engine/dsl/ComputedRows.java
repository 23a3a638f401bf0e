package moldau.streams.engine.dsl;

import java.util.Set;
import moldau.streams.processor.api.Processor;
import moldau.streams.processor.api.ProcessorContext;
import moldau.streams.processor.api.ProcessorSupplier;
import moldau.streams.processor.api.Record;
import moldau.streams.state.StoreBuilder;
import moldau.streams.state.ValueAndTimestamp;

/// Rows that are each made of one row of another table: filtered or mapped. Stored only if the
/// program asked for it; otherwise they are computed again for whoever looks them up.
final class ComputedRows<K, V, VR>
        implements Rows<K, VR>, ProcessorSupplier<K, Change<V>, K, Change<VR>> {
    private final Rows<K, V> above;
    private final RowLookup.Computation<K, V, VR> row;
    private final boolean isFilter;
    private final ChosenStore store;
    private boolean sendsOldValues;

    private ComputedRows(
            Rows<K, V> above, RowLookup.Computation<K, V, VR> row, boolean isFilter,
            ChosenStore store) {
        this.above = above;
        this.row = row;
        this.isFilter = isFilter;
        this.store = store;
    }

    /// Rows of which some are left out. Old values are used where they can be had without a new
    /// store: then nothing is sent for rows that were out before and still are.
    ///
    /// @param store null if the program did not ask for one
    static <K, V> ComputedRows<K, V, V> filtered(
            Rows<K, V> above, RowLookup.Computation<K, V, V> row, ChosenStore store) {
        ComputedRows<K, V, V> rows = new ComputedRows<>(above, row, true, store);
        rows.sendsOldValues = above.sendOldValues(false);
        return rows;
    }

    /// @param store null if the program did not ask for one
    static <K, V, VR> ComputedRows<K, V, VR> mapped(
            Rows<K, V> above, RowLookup.Computation<K, V, VR> row, ChosenStore store) {
        return new ComputedRows<>(above, row, false, store);
    }

    @Override
    public boolean sendOldValues(boolean force) {
        if (store != null || above.sendOldValues(force)) {
            sendsOldValues = true;
        }
        return sendsOldValues;
    }

    @Override
    public RowLookup.Source<K, VR> lookups() {
        return store != null
                ? RowLookup.stored(store.name()) : RowLookup.computed(above.lookups(), this::compute);
    }

    @Override
    public boolean isVersioned() {
        return store != null ? store.isVersioned() : above.isVersioned();
    }

    @Override
    public boolean inheritsVersions() {
        return store == null;
    }

    @Override
    public Set<StoreBuilder<?>> stores() {
        return store != null ? Set.of(store) : Set.of();
    }

    /// A row that is not there stays so, without asking the program.
    private VR compute(K key, V value) {
        return value == null ? null : row.of(key, value);
    }

    @Override
    public Processor<K, Change<V>, K, Change<VR>> get() {
        return new Computing(isFilter && !above.isVersioned());
    }

    private final class Computing implements Processor<K, Change<V>, K, Change<VR>> {
        private final boolean skipsNothing;
        private ProcessorContext<K, Change<VR>> next;
        private RowStore<K, VR> rows;
        private Updates<K, VR> updates;

        /// @param skipsNothing whether an update from nothing to nothing ends here
        private Computing(boolean skipsNothing) {
            this.skipsNothing = skipsNothing;
        }

        @Override
        public void init(ProcessorContext<K, Change<VR>> context) {
            next = context;
            if (store != null) {
                rows = RowStore.of(context, store.name());
                updates = new Updates<>(context, rows.store(), sendsOldValues);
            }
        }

        @Override
        public void process(Record<K, Change<V>> record) {
            K key = record.key();
            Change<V> change = record.value();
            VR newValue = compute(key, change.newValue());
            VR oldValue = sendsOldValues ? oldValue(key, change) : null;
            if (skipsNothing && sendsOldValues && newValue == null && oldValue == null) {
                return;
            }
            if (rows == null) {
                next.forward(record.withValue(
                        new Change<>(newValue, oldValue, change.isLatest())));
                return;
            }
            long replaced = rows.put(key, newValue, record.timestamp());
            if (replaced != RowStore.NOT_PUT) {
                updates.send(record, key,
                        new Change<>(newValue, oldValue, replaced == RowStore.LATEST),
                        record.timestamp());
            }
        }

        private VR oldValue(K key, Change<V> change) {
            if (rows == null) {
                return compute(key, change.oldValue());
            }
            ValueAndTimestamp<VR> stored = rows.get(key);
            return stored == null ? null : stored.value();
        }
    }
}
