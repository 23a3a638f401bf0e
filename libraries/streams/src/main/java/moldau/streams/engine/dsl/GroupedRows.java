package moldau.streams.engine.dsl;

import java.util.Set;
import moldau.streams.errors.StreamsException;
import moldau.streams.processor.api.Processor;
import moldau.streams.processor.api.ProcessorContext;
import moldau.streams.processor.api.ProcessorSupplier;
import moldau.streams.processor.api.Record;
import moldau.streams.state.StoreBuilder;
import moldau.streams.state.ValueAndTimestamp;

/// The table that results from aggregating a grouped table.
final class GroupedRows<K, V, A>
        implements Rows<K, A>, ProcessorSupplier<K, Change<V>, K, Change<A>> {
    private final TableFold<K, V, A> fold;
    private final DslStore store;
    private boolean sendsOldValues;

    GroupedRows(TableFold<K, V, A> fold, DslStore store) {
        this.fold = fold;
        this.store = store;
    }

    @Override
    public boolean sendOldValues(boolean force) {
        sendsOldValues = true;
        return true;
    }

    @Override
    public RowLookup.Source<K, A> lookups() {
        return RowLookup.stored(store.name());
    }

    @Override
    public boolean isVersioned() {
        return store.isVersioned();
    }

    @Override
    public Set<StoreBuilder<?>> stores() {
        return Set.of(store);
    }

    @Override
    public Processor<K, Change<V>, K, Change<A>> get() {
        return new Folding();
    }

    private final class Folding implements Processor<K, Change<V>, K, Change<A>> {
        private RowStore<K, A> rows;
        private UpdateForwarder<K, A> updates;

        @Override
        public void init(ProcessorContext<K, Change<A>> context) {
            rows = RowStore.of(context, store.name());
            updates = new UpdateForwarder<>(context, rows.store(), sendsOldValues);
        }

        @Override
        public void process(Record<K, Change<V>> record) {
            K key = record.key();
            if (key == null) {
                throw new StreamsException("An update for store " + store.name() + " names no group.");
            }
            Change<V> change = record.value();
            ValueAndTimestamp<A> row = rows.get(key);
            A oldResult = row == null ? null : row.value();
            A result = oldResult;
            if (change.oldValue() != null && oldResult != null) {
                result = fold.subtract(key, change.oldValue(), oldResult);
            }
            if (change.newValue() != null) {
                result = fold.add(key, change.newValue(), result);
            }
            long timestamp = row == null
                    ? record.timestamp() : Math.max(record.timestamp(), row.timestamp());
            long replaced = rows.put(key, result, timestamp);
            if (replaced != RowStore.NOT_PUT) {
                updates.send(record, key,
                        new Change<>(result, oldResult, replaced == RowStore.LATEST), timestamp);
            }
        }
    }
}
