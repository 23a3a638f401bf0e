package moldau.streams.engine.dsl;

import java.util.Set;
import moldau.streams.KeyValue;
import moldau.streams.engine.store.Times;
import moldau.streams.engine.task.Drop;
import moldau.streams.engine.task.NodeContext;
import moldau.streams.kstream.JoinWindows;
import moldau.streams.kstream.ValueJoinerWithKey;
import moldau.streams.processor.api.Processor;
import moldau.streams.processor.api.ProcessorContext;
import moldau.streams.processor.api.ProcessorSupplier;
import moldau.streams.processor.api.Record;
import moldau.streams.state.StoreBuilder;
import moldau.streams.state.WindowStore;
import moldau.streams.state.WindowStoreIterator;

/// Joins a stream with itself, using one store. Results have the same order as in a join with two stores: first the new
/// record with stored ones, then stored ones with the new record, among which the record's match with itself is ordered
/// by timestamp.
///
/// @param retentionMs how long the store keeps records
record StreamSelfJoin<K, V, VOut>(
        JoinWindows windows,
        ValueJoinerWithKey<? super K, ? super V, ? super V, ? extends VOut> joiner,
        StoreBuilder<?> store, long retentionMs) implements ProcessorSupplier<K, V, K, VOut> {

    @Override
    public Set<StoreBuilder<?>> stores() {
        return Set.of(store);
    }

    @Override
    public Processor<K, V, K, VOut> get() {
        return new Joining();
    }

    private final class Joining implements Processor<K, V, K, VOut> {
        private ProcessorContext<K, VOut> next;
        private WindowStore<K, V> records;
        private long streamTime = -1;

        @Override
        public void init(ProcessorContext<K, VOut> context) {
            next = context;
            records = context.getStateStore(store.name());
        }

        @Override
        public void process(Record<K, V> record) {
            if (record.key() == null || record.value() == null) {
                ((NodeContext) next).dropped(Drop.INCOMPLETE);
                return;
            }
            long timestamp = record.timestamp();
            streamTime = Math.max(streamTime, timestamp);
            try (WindowStoreIterator<V> before =
                    around(record, windows.beforeMs, windows.afterMs)) {
                while (before.hasNext()) {
                    KeyValue<Long, V> other = before.next();
                    emit(record, record.value(), other.value, other.key);
                }
            }
            // In a join with two stores, a record older than the retention would not be stored, and so would not match
            // itself.
            boolean meetsItself = timestamp > streamTime - retentionMs + 1;
            try (WindowStoreIterator<V> before =
                    around(record, windows.afterMs, windows.beforeMs)) {
                while (before.hasNext()) {
                    KeyValue<Long, V> other = before.next();
                    if (meetsItself && other.key > timestamp) {
                        emit(record, record.value(), record.value(), timestamp);
                        meetsItself = false;
                    }
                    emit(record, other.value, record.value(), other.key);
                }
            }
            if (meetsItself) {
                emit(record, record.value(), record.value(), timestamp);
            }
        }

        private WindowStoreIterator<V> around(Record<K, V> record, long beforeMs, long afterMs) {
            return records.fetch(record.key(), Math.max(0, record.timestamp() - beforeMs),
                    Math.max(0, Times.sum(record.timestamp(), afterMs)));
        }

        private void emit(Record<K, V> record, V left, V right, long otherTimestamp) {
            next.forward(record.withValue((VOut) joiner.apply(record.key(), left, right))
                    .withTimestamp(Math.max(record.timestamp(), otherTimestamp)));
        }
    }
}
