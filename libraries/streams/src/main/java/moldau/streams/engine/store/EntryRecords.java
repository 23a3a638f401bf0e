package moldau.streams.engine.store;

import java.util.function.Function;
import moldau.streams.KeyValue;
import moldau.streams.processor.api.ReadOnlyRecord;
import moldau.streams.state.KeyValueIterator;
import moldau.streams.state.ReadOnlyRecordIterator;

/// Iterates over store entries as records with key, value, timestamp and headers, for the queries that return headers.
final class EntryRecords<K, V, B> implements ReadOnlyRecordIterator<K, V> {
    private final KeyValueIterator<B, byte[]> inner;
    private final Function<KeyValue<B, byte[]>, ReadOnlyRecord<K, V>> record;

    EntryRecords(KeyValueIterator<B, byte[]> inner,
            Function<KeyValue<B, byte[]>, ReadOnlyRecord<K, V>> record) {
        this.inner = inner;
        this.record = record;
    }

    @Override
    public boolean hasNext() {
        return inner.hasNext();
    }

    @Override
    public ReadOnlyRecord<K, V> next() {
        return record.apply(inner.next());
    }

    @Override
    public void close() {
        inner.close();
    }
}
