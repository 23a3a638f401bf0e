package moldau.streams.engine.dsl;

import moldau.client.common.header.internals.RecordHeaders;
import moldau.streams.KeyValue;
import moldau.streams.kstream.Windowed;
import moldau.streams.processor.StateStore;
import moldau.streams.processor.api.ProcessingContext;
import moldau.streams.state.KeyValueIterator;
import moldau.streams.state.TimestampedWindowStore;
import moldau.streams.state.TimestampedWindowStoreWithHeaders;
import moldau.streams.state.ValueAndTimestamp;
import moldau.streams.state.ValueTimestampHeaders;

/// A common interface to timestamped window stores with and without headers.
interface WindowRows<K, A> {
    /// The result of a key in the window that starts then; null if there is none.
    ValueAndTimestamp<A> get(K key, long start);

    /// @param result null deletes it
    void put(K key, A result, long timestamp, long start);

    /// Results of a key in windows that start in this range, both ends included; latest first.
    KeyValueIterator<Windowed<K>, ValueAndTimestamp<A>> latestFirst(K key, long from, long to);

    /// Results of a key in windows that start in this range, both ends included; earliest first.
    KeyValueIterator<Windowed<K>, ValueAndTimestamp<A>> earliestFirst(K key, long from, long to);

    /// Results of all keys in windows that start in this range, both ends included.
    KeyValueIterator<Windowed<K>, ValueAndTimestamp<A>> all(long from, long to);

    StateStore store();

    @SuppressWarnings("unchecked")
    static <K, A> WindowRows<K, A> of(ProcessingContext context, String name) {
        StateStore store = context.getStateStore(name);
        return store instanceof TimestampedWindowStoreWithHeaders<?, ?> headers
                ? new WithHeaders<>((TimestampedWindowStoreWithHeaders<K, A>) headers)
                : new Plain<>((TimestampedWindowStore<K, A>) store);
    }

    /// Adapts a timestamped window store without headers.
    record Plain<K, A>(TimestampedWindowStore<K, A> store) implements WindowRows<K, A> {
        @Override
        public ValueAndTimestamp<A> get(K key, long start) {
            return store.fetch(key, start);
        }

        @Override
        public void put(K key, A result, long timestamp, long start) {
            store.put(key, ValueAndTimestamp.make(result, timestamp), start);
        }

        @Override
        public KeyValueIterator<Windowed<K>, ValueAndTimestamp<A>> latestFirst(
                K key, long from, long to) {
            return store.backwardFetch(key, key, from, to);
        }

        @Override
        public KeyValueIterator<Windowed<K>, ValueAndTimestamp<A>> earliestFirst(
                K key, long from, long to) {
            return store.fetch(key, key, from, to);
        }

        @Override
        public KeyValueIterator<Windowed<K>, ValueAndTimestamp<A>> all(long from, long to) {
            return store.fetchAll(from, to);
        }
    }

    /// Adapts a window store with headers. The stored headers are always empty.
    record WithHeaders<K, A>(TimestampedWindowStoreWithHeaders<K, A> store)
            implements WindowRows<K, A> {
        @Override
        public ValueAndTimestamp<A> get(K key, long start) {
            return withoutHeaders(store.fetch(key, start));
        }

        @Override
        public void put(K key, A result, long timestamp, long start) {
            store.put(key, ValueTimestampHeaders.make(result, timestamp, new RecordHeaders()),
                    start);
        }

        @Override
        public KeyValueIterator<Windowed<K>, ValueAndTimestamp<A>> latestFirst(
                K key, long from, long to) {
            return new WithoutHeaders<>(store.backwardFetch(key, key, from, to));
        }

        @Override
        public KeyValueIterator<Windowed<K>, ValueAndTimestamp<A>> earliestFirst(
                K key, long from, long to) {
            return new WithoutHeaders<>(store.fetch(key, key, from, to));
        }

        @Override
        public KeyValueIterator<Windowed<K>, ValueAndTimestamp<A>> all(long from, long to) {
            return new WithoutHeaders<>(store.fetchAll(from, to));
        }

        private static <A> ValueAndTimestamp<A> withoutHeaders(ValueTimestampHeaders<A> row) {
            return row == null ? null : ValueAndTimestamp.make(row.value(), row.timestamp());
        }
    }

    /// An iterator that strips the headers from each aggregate.
    record WithoutHeaders<K, A>(KeyValueIterator<K, ValueTimestampHeaders<A>> rows)
            implements KeyValueIterator<K, ValueAndTimestamp<A>> {
        @Override
        public boolean hasNext() {
            return rows.hasNext();
        }

        @Override
        public KeyValue<K, ValueAndTimestamp<A>> next() {
            KeyValue<K, ValueTimestampHeaders<A>> row = rows.next();
            return new KeyValue<>(row.key, WithHeaders.withoutHeaders(row.value));
        }

        @Override
        public K peekNextKey() {
            return rows.peekNextKey();
        }

        @Override
        public void close() {
            rows.close();
        }
    }
}
