package moldau.streams.engine.dsl;

import java.util.HashSet;
import java.util.Set;
import moldau.streams.engine.task.NodeContext;
import moldau.streams.engine.task.RecordOrigin;
import moldau.streams.kstream.ValueTransformerWithKey;
import moldau.streams.kstream.ValueTransformerWithKeySupplier;
import moldau.streams.processor.api.Processor;
import moldau.streams.processor.api.ProcessorContext;
import moldau.streams.processor.api.ProcessorSupplier;
import moldau.streams.processor.api.Record;
import moldau.streams.state.StoreBuilder;
import moldau.streams.state.ValueAndTimestamp;

/// The result of `KTable.transformValues`. The transformer may use stores, and is also called for tombstones.
final class TransformedRows<K, V, VR>
        implements Rows<K, VR>, ProcessorSupplier<K, Change<V>, K, Change<VR>> {
    private final Rows<K, V> above;
    private final ValueTransformerWithKeySupplier<? super K, ? super V, ? extends VR> supplier;
    private final DslStore store;
    private final Set<String> otherStores;
    private boolean sendsOldValues;

    /// @param store null if the result is not materialized
    /// @param otherStores the stores that the transformer uses
    TransformedRows(
            Rows<K, V> above,
            ValueTransformerWithKeySupplier<? super K, ? super V, ? extends VR> supplier,
            DslStore store, Set<String> otherStores) {
        this.above = above;
        this.supplier = supplier;
        this.store = store;
        this.otherStores = otherStores;
    }

    @Override
    public boolean sendOldValues(boolean force) {
        if (store != null || above.sendOldValues(force)) {
            sendsOldValues = true;
        }
        return sendsOldValues;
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
        Set<StoreBuilder<?>> all = new HashSet<>();
        if (supplier.stores() != null) {
            all.addAll(supplier.stores());
        }
        if (store != null) {
            all.add(store);
        }
        return all;
    }

    @Override
    public RowLookup.Source<K, VR> lookups() {
        if (store != null) {
            return RowLookup.stored(store.name());
        }
        RowLookup.Source<K, V> rows = above.lookups();
        Set<String> all = new HashSet<>(rows.stores());
        all.addAll(otherStores);
        return new RowLookup.Source<>() {
            @Override
            public RowLookup<K, VR> open(ProcessorContext<?, ?> context) {
                return new TransformingLookup(context, rows.open(context));
            }

            @Override
            public Set<String> stores() {
                return all;
            }
        };
    }

    private ValueTransformerWithKey<? super K, ? super V, ? extends VR> open(
            ProcessorContext<?, ?> context) {
        var transformer = supplier.get();
        transformer.init(new TransformerContext(context));
        return transformer;
    }

    /// Applies the transformer again on each lookup, with the row's timestamp as the record context.
    private final class TransformingLookup implements RowLookup<K, VR> {
        private final NodeContext task;
        private final RowLookup<K, V> rows;
        private final ValueTransformerWithKey<? super K, ? super V, ? extends VR> transformer;

        private TransformingLookup(ProcessorContext<?, ?> context, RowLookup<K, V> rows) {
            this.task = (NodeContext) context;
            this.rows = rows;
            this.transformer = TransformedRows.this.open(context);
        }

        @Override
        public ValueAndTimestamp<VR> get(K key) {
            return transform(key, rows.get(key));
        }

        @Override
        public ValueAndTimestamp<VR> get(K key, long timestamp) {
            return transform(key, rows.get(key, timestamp));
        }

        private ValueAndTimestamp<VR> transform(K key, ValueAndTimestamp<V> row) {
            RecordOrigin origin = task.origin();
            long timestamp = row == null ? -1 : row.timestamp();
            task.origin(RecordOrigin.at(timestamp));
            VR value = transformer.transform(key, row == null ? null : row.value());
            task.origin(origin);
            return ValueAndTimestamp.make(value, timestamp);
        }

        @Override
        public boolean isVersioned() {
            return rows.isVersioned();
        }

        @Override
        public void close() {
            rows.close();
            transformer.close();
        }
    }

    @Override
    public Processor<K, Change<V>, K, Change<VR>> get() {
        return new Transforming();
    }

    private final class Transforming implements Processor<K, Change<V>, K, Change<VR>> {
        private ProcessorContext<K, Change<VR>> next;
        private ValueTransformerWithKey<? super K, ? super V, ? extends VR> transformer;
        private RowStore<K, VR> rows;
        private UpdateForwarder<K, VR> updates;

        @Override
        public void init(ProcessorContext<K, Change<VR>> context) {
            next = context;
            transformer = open(context);
            if (store != null) {
                rows = RowStore.of(context, store.name());
                updates = new UpdateForwarder<>(context, rows.store(), sendsOldValues);
            }
        }

        @Override
        public void process(Record<K, Change<V>> record) {
            K key = record.key();
            Change<V> change = record.value();
            VR newValue = transformer.transform(key, change.newValue());
            if (rows == null) {
                VR oldValue = sendsOldValues
                        ? transformer.transform(key, change.oldValue()) : null;
                next.forward(record.withValue(
                        new Change<>(newValue, oldValue, change.isLatest())));
                return;
            }
            ValueAndTimestamp<VR> old = sendsOldValues ? rows.get(key) : null;
            long replaced = rows.put(key, newValue, record.timestamp());
            if (replaced != RowStore.NOT_PUT) {
                updates.send(record, key, new Change<>(newValue, old == null ? null : old.value(),
                        replaced == RowStore.LATEST), record.timestamp());
            }
        }

        @Override
        public void close() {
            transformer.close();
        }
    }
}
