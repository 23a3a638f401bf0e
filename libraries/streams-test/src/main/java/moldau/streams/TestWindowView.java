package moldau.streams;

import moldau.streams.kstream.Windowed;
import moldau.streams.processor.StateStore;
import moldau.streams.processor.StateStoreContext;
import moldau.streams.query.Position;
import moldau.streams.state.KeyValueIterator;
import moldau.streams.state.WindowStore;
import moldau.streams.state.WindowStoreIterator;

/// A readable and writable view of a window store that hides the timestamps or headers that a test did not request.
record TestWindowView<K, V>(WindowStore<K, Object> store, ValueForm seen) implements WindowStore<K, V> {
    @SuppressWarnings("unchecked")
    static <K, V> WindowStore<K, V> of(WindowStore<?, ?> store, ValueForm seen) {
        return new TestWindowView<>((WindowStore<K, Object>) store, seen);
    }

    private record Windows<V>(KeyValueIterator<Long, V> inner) implements WindowStoreIterator<V> {
        @Override
        public boolean hasNext() {
            return inner.hasNext();
        }

        @Override
        public KeyValue<Long, V> next() {
            return inner.next();
        }

        @Override
        public Long peekNextKey() {
            return inner.peekNextKey();
        }

        @Override
        public void close() {
            inner.close();
        }
    }

    @Override
    public String name() {
        return store.name();
    }

    @Override
    public void init(StateStoreContext context, StateStore root) {
        store.init(context, root);
    }

    @Override
    public void flush() {
        store.flush();
    }

    @Override
    public void close() {
        store.close();
    }

    @Override
    public boolean persistent() {
        return store.persistent();
    }

    @Override
    public boolean isOpen() {
        return store.isOpen();
    }

    @Override
    public Position getPosition() {
        return store.getPosition();
    }

    @Override
    public void put(K key, V value, long windowStartTimestamp) {
        store.put(key, seen.stored(value, store), windowStartTimestamp);
    }

    @Override
    public V fetch(K key, long time) {
        return seen.show(store.fetch(key, time));
    }

    @Override
    public WindowStoreIterator<V> fetch(K key, long timeFrom, long timeTo) {
        return new Windows<>(seen.show(store.fetch(key, timeFrom, timeTo)));
    }

    @Override
    public WindowStoreIterator<V> backwardFetch(K key, long timeFrom, long timeTo) {
        return new Windows<>(seen.show(store.backwardFetch(key, timeFrom, timeTo)));
    }

    @Override
    public KeyValueIterator<Windowed<K>, V> fetch(
            K keyFrom, K keyTo, long timeFrom, long timeTo) {
        return seen.show(store.fetch(keyFrom, keyTo, timeFrom, timeTo));
    }

    @Override
    public KeyValueIterator<Windowed<K>, V> backwardFetch(
            K keyFrom, K keyTo, long timeFrom, long timeTo) {
        return seen.show(store.backwardFetch(keyFrom, keyTo, timeFrom, timeTo));
    }

    @Override
    public KeyValueIterator<Windowed<K>, V> fetchAll(long timeFrom, long timeTo) {
        return seen.show(store.fetchAll(timeFrom, timeTo));
    }

    @Override
    public KeyValueIterator<Windowed<K>, V> backwardFetchAll(long timeFrom, long timeTo) {
        return seen.show(store.backwardFetchAll(timeFrom, timeTo));
    }

    @Override
    public KeyValueIterator<Windowed<K>, V> all() {
        return seen.show(store.all());
    }

    @Override
    public KeyValueIterator<Windowed<K>, V> backwardAll() {
        return seen.show(store.backwardAll());
    }
}
