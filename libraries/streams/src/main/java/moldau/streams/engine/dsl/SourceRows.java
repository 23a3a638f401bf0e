package moldau.streams.engine.dsl;

import java.util.Set;
import moldau.streams.engine.task.Drop;
import moldau.streams.engine.task.NodeContext;
import moldau.streams.processor.api.Processor;
import moldau.streams.processor.api.ProcessorContext;
import moldau.streams.processor.api.ProcessorSupplier;
import moldau.streams.processor.api.Record;
import moldau.streams.state.StoreBuilder;
import moldau.streams.state.ValueAndTimestamp;

/// A table that is read from a stream of updates. It is materialized if the application requests it, or if a downstream
/// operator needs old values or lookups.
final class SourceRows<K, V> implements Rows<K, V>, ProcessorSupplier<K, V, K, Change<V>> {
    private final DslStore store;
    private boolean isStored;
    private boolean sendsOldValues;

    SourceRows(DslStore store, boolean isStored) {
        this.store = store;
        this.isStored = isStored;
    }

    @Override
    public boolean sendOldValues(boolean force) {
        if (force || isStored) {
            isStored = true;
            sendsOldValues = true;
        }
        return sendsOldValues;
    }

    @Override
    public RowLookup.Source<K, V> lookups() {
        isStored = true;
        return RowLookup.stored(store.name());
    }

    @Override
    public boolean isVersioned() {
        return store.isVersioned();
    }

    DslStore store() {
        return store;
    }

    boolean isStored() {
        return isStored;
    }

    @Override
    public Set<StoreBuilder<?>> stores() {
        return isStored ? Set.of(store) : Set.of();
    }

    @Override
    public Processor<K, V, K, Change<V>> get() {
        return isStored ? new Storing() : new Passing();
    }

    /// The processor of a table that is not materialized. It forwards each record as an update without an old value.
    private final class Passing implements Processor<K, V, K, Change<V>> {
        private ProcessorContext<K, Change<V>> next;

        @Override
        public void init(ProcessorContext<K, Change<V>> context) {
            next = context;
        }

        @Override
        public void process(Record<K, V> record) {
            if (record.key() == null) {
                ((NodeContext) next).dropped(Drop.INCOMPLETE);
                return;
            }
            next.forward(record.withValue(new Change<>(record.value(), null)));
        }
    }

    private final class Storing implements Processor<K, V, K, Change<V>> {
        private NodeContext task;
        private RowStore<K, V> rows;
        private UpdateForwarder<K, V> updates;

        @Override
        public void init(ProcessorContext<K, Change<V>> context) {
            task = (NodeContext) context;
            rows = RowStore.of(context, store.name());
            updates = new UpdateForwarder<>(context, rows.store(), sendsOldValues);
        }

        /// Unless the store is versioned, a later record overwrites the row even if its timestamp is older.
        @Override
        public void process(Record<K, V> record) {
            if (record.key() == null) {
                task.dropped(Drop.INCOMPLETE);
                return;
            }
            ValueAndTimestamp<V> old = sendsOldValues ? rows.get(record.key()) : null;
            long replaced = rows.put(record.key(), record.value(), record.timestamp());
            if (replaced != RowStore.NOT_PUT) {
                updates.send(record, record.key(), new Change<>(record.value(),
                        old == null ? null : old.value(), replaced == RowStore.LATEST),
                        record.timestamp());
            }
        }
    }
}
