package moldau.streams.engine.dsl;

import java.util.Set;
import moldau.streams.processor.api.Processor;
import moldau.streams.processor.api.ProcessorContext;
import moldau.streams.processor.api.ProcessorSupplier;
import moldau.streams.processor.api.Record;
import moldau.streams.state.StoreBuilder;
import moldau.streams.state.ValueAndTimestamp;

/// The result of `KTable.filter` or `mapValues`. It is materialized only if the application requests it; otherwise each
/// lookup recomputes the row from the parent table.
final class ComputedRows<K, V, VR>
        implements Rows<K, VR>, ProcessorSupplier<K, Change<V>, K, Change<VR>> {
    private final Rows<K, V> above;
    private final RowLookup.Computation<K, V, VR> row;
    private final boolean isFilter;
    private final DslStore store;
    private boolean sendsOldValues;

    private ComputedRows(
            Rows<K, V> above, RowLookup.Computation<K, V, VR> row, boolean isFilter,
            DslStore store) {
        this.above = above;
        this.row = row;
        this.isFilter = isFilter;
        this.store = store;
    }

    /// Creates a filtered table. It uses the parent's old values if they need no additional store, so that it can skip
    /// tombstones for rows that were already filtered out.
    ///
    /// @param store null if the result is not materialized
    static <K, V> ComputedRows<K, V, V> filtered(
            Rows<K, V> above, RowLookup.Computation<K, V, V> row, DslStore store) {
        ComputedRows<K, V, V> rows = new ComputedRows<>(above, row, true, store);
        rows.sendsOldValues = above.sendOldValues(false);
        return rows;
    }

    /// @param store null if the result is not materialized
    static <K, V, VR> ComputedRows<K, V, VR> mapped(
            Rows<K, V> above, RowLookup.Computation<K, V, VR> row, DslStore store) {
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

    /// Applies the user's function, except to a tombstone, which stays null.
    private VR compute(K key, V value) {
        return value == null ? null : row.of(key, value);
    }

    @Override
    public Processor<K, Change<V>, K, Change<VR>> get() {
        return new Computing(isFilter && !above.isVersioned());
    }

    private final class Computing implements Processor<K, Change<V>, K, Change<VR>> {
        private final boolean dropsEmptyChanges;
        private ProcessorContext<K, Change<VR>> next;
        private RowStore<K, VR> rows;
        private UpdateForwarder<K, VR> updates;

        /// @param dropsEmptyChanges whether to drop an update whose old and new values are both null
        private Computing(boolean dropsEmptyChanges) {
            this.dropsEmptyChanges = dropsEmptyChanges;
        }

        @Override
        public void init(ProcessorContext<K, Change<VR>> context) {
            next = context;
            if (store != null) {
                rows = RowStore.of(context, store.name());
                updates = new UpdateForwarder<>(context, rows.store(), sendsOldValues);
            }
        }

        @Override
        public void process(Record<K, Change<V>> record) {
            K key = record.key();
            Change<V> change = record.value();
            VR newValue = compute(key, change.newValue());
            VR oldValue = sendsOldValues ? oldValue(key, change) : null;
            if (dropsEmptyChanges && sendsOldValues && newValue == null && oldValue == null) {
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
