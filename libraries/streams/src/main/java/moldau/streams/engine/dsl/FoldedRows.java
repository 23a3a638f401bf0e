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

/// The table that results from a non-windowed aggregation of a stream.
final class FoldedRows<K, V, A> implements Rows<K, A>, ProcessorSupplier<K, V, K, Change<A>> {
    private final Fold<K, V, A> fold;
    private final DslStore store;
    private boolean sendsOldValues;

    FoldedRows(Fold<K, V, A> fold, DslStore store) {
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
    public Processor<K, V, K, Change<A>> get() {
        return new Folding();
    }

    private final class Folding implements Processor<K, V, K, Change<A>> {
        private NodeContext task;
        private RowStore<K, A> rows;
        private UpdateForwarder<K, A> updates;

        @Override
        public void init(ProcessorContext<K, Change<A>> context) {
            task = (NodeContext) context;
            rows = RowStore.of(context, store.name());
            updates = new UpdateForwarder<>(context, rows.store(), sendsOldValues);
        }

        @Override
        public void process(Record<K, V> record) {
            K key = record.key();
            if (key == null || record.value() == null) {
                task.dropped(Drop.INCOMPLETE);
                return;
            }
            ValueAndTimestamp<A> row = rows.get(key);
            A oldResult = row == null ? fold.initial() : row.value();
            long timestamp = row == null
                    ? record.timestamp() : Math.max(record.timestamp(), row.timestamp());
            A result = fold.add(key, record.value(), oldResult);
            long replaced = rows.put(key, result, timestamp);
            if (replaced != RowStore.NOT_PUT) {
                updates.send(record, key,
                        new Change<>(result, oldResult, replaced == RowStore.LATEST), timestamp);
            }
        }
    }
}
