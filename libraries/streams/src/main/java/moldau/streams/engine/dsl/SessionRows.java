package moldau.streams.engine.dsl;

import moldau.client.common.header.internals.RecordHeaders;
import moldau.streams.KeyValue;
import moldau.streams.kstream.Windowed;
import moldau.streams.processor.StateStore;
import moldau.streams.processor.api.ProcessingContext;
import moldau.streams.state.AggregationWithHeaders;
import moldau.streams.state.KeyValueIterator;
import moldau.streams.state.SessionStore;
import moldau.streams.state.SessionStoreWithHeaders;

/// A common interface to session stores with and without headers.
interface SessionRows<K, A> {
    /// The result of exactly that session; null if there is none.
    A get(Windowed<K> session);

    /// Sessions of a key that touch this range.
    KeyValueIterator<Windowed<K>, A> around(K key, long from, long to);

    /// Sessions of all keys that end in this range, both ends included.
    KeyValueIterator<Windowed<K>, A> ended(long from, long to);

    /// @param result null deletes the session
    void put(Windowed<K> session, A result);

    StateStore store();

    @SuppressWarnings("unchecked")
    static <K, A> SessionRows<K, A> of(ProcessingContext context, String name) {
        StateStore store = context.getStateStore(name);
        return store instanceof SessionStoreWithHeaders<?, ?> headers
                ? new WithHeaders<>((SessionStoreWithHeaders<K, A>) headers)
                : new Plain<>((SessionStore<K, A>) store);
    }

    /// Adapts a session store without headers.
    record Plain<K, A>(SessionStore<K, A> store) implements SessionRows<K, A> {
        @Override
        public A get(Windowed<K> session) {
            return store.fetchSession(
                    session.key(), session.window().start(), session.window().end());
        }

        @Override
        public KeyValueIterator<Windowed<K>, A> around(K key, long from, long to) {
            return store.findSessions(key, from, to);
        }

        @Override
        public KeyValueIterator<Windowed<K>, A> ended(long from, long to) {
            return store.findSessions(from, to);
        }

        @Override
        public void put(Windowed<K> session, A result) {
            store.put(session, result);
        }
    }

    /// Adapts a session store with headers. The stored headers are always empty.
    record WithHeaders<K, A>(SessionStoreWithHeaders<K, A> store) implements SessionRows<K, A> {
        @Override
        public A get(Windowed<K> session) {
            return AggregationWithHeaders.getAggregationOrNull(store.fetchSession(
                    session.key(), session.window().start(), session.window().end()));
        }

        @Override
        public KeyValueIterator<Windowed<K>, A> around(K key, long from, long to) {
            return new WithoutHeaders<>(store.findSessions(key, from, to));
        }

        @Override
        public KeyValueIterator<Windowed<K>, A> ended(long from, long to) {
            return new WithoutHeaders<>(store.findSessions(from, to));
        }

        @Override
        public void put(Windowed<K> session, A result) {
            store.put(session, AggregationWithHeaders.make(result, new RecordHeaders()));
        }
    }

    /// An iterator that strips the headers from each aggregate.
    record WithoutHeaders<K, A>(KeyValueIterator<K, AggregationWithHeaders<A>> rows)
            implements KeyValueIterator<K, A> {
        @Override
        public boolean hasNext() {
            return rows.hasNext();
        }

        @Override
        public KeyValue<K, A> next() {
            KeyValue<K, AggregationWithHeaders<A>> row = rows.next();
            return new KeyValue<>(row.key, AggregationWithHeaders.getAggregationOrNull(row.value));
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
