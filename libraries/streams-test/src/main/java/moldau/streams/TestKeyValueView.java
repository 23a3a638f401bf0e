package moldau.streams;

import java.util.List;
import moldau.client.common.serialization.Serializer;
import moldau.streams.processor.StateStore;
import moldau.streams.processor.StateStoreContext;
import moldau.streams.query.Position;
import moldau.streams.state.KeyValueIterator;
import moldau.streams.state.KeyValueStore;

/// A readable and writable view of a key-value store that hides the timestamps or headers that a test did not request.
record TestKeyValueView<K, V>(KeyValueStore<K, Object> store, ValueForm seen)
        implements KeyValueStore<K, V> {
    @SuppressWarnings("unchecked")
    static <K, V> KeyValueStore<K, V> of(KeyValueStore<?, ?> store, ValueForm seen) {
        return new TestKeyValueView<>((KeyValueStore<K, Object>) store, seen);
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
    public void put(K key, V value) {
        store.put(key, seen.stored(value, store));
    }

    @Override
    public V putIfAbsent(K key, V value) {
        return seen.show(store.putIfAbsent(key, seen.stored(value, store)));
    }

    @Override
    public void putAll(List<KeyValue<K, V>> entries) {
        for (KeyValue<K, V> entry : entries) put(entry.key, entry.value);
    }

    @Override
    public V delete(K key) {
        return seen.show(store.delete(key));
    }

    @Override
    public V get(K key) {
        return seen.show(store.get(key));
    }

    @Override
    public KeyValueIterator<K, V> range(K from, K to) {
        return seen.show(store.range(from, to));
    }

    @Override
    public KeyValueIterator<K, V> reverseRange(K from, K to) {
        return seen.show(store.reverseRange(from, to));
    }

    @Override
    public KeyValueIterator<K, V> all() {
        return seen.show(store.all());
    }

    @Override
    public KeyValueIterator<K, V> reverseAll() {
        return seen.show(store.reverseAll());
    }

    @Override
    public <PS extends Serializer<P>, P> KeyValueIterator<K, V> prefixScan(
            P prefix, PS prefixKeySerializer) {
        return seen.show(store.prefixScan(prefix, prefixKeySerializer));
    }

    @Override
    public long approximateNumEntries() {
        return store.approximateNumEntries();
    }
}
