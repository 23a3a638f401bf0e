package moldau.streams.engine.store;

import java.util.Iterator;
import java.util.Map;
import moldau.streams.KeyValue;
import moldau.streams.state.KeyValueIterator;

/// Adapts a plain iterator to [KeyValueIterator].
final class StoreEntries<K, V> implements KeyValueIterator<K, V> {
    private final Iterator<KeyValue<K, V>> inner;
    private KeyValue<K, V> next;

    StoreEntries(Iterator<KeyValue<K, V>> inner) {
        this.inner = inner;
    }

    static <K, V> StoreEntries<K, V> of(Iterator<Map.Entry<K, V>> inner) {
        return new StoreEntries<>(new Iterator<>() {
            @Override
            public boolean hasNext() {
                return inner.hasNext();
            }

            @Override
            public KeyValue<K, V> next() {
                Map.Entry<K, V> entry = inner.next();
                return new KeyValue<>(entry.getKey(), entry.getValue());
            }
        });
    }

    @Override
    public boolean hasNext() {
        return next != null || inner.hasNext();
    }

    @Override
    public KeyValue<K, V> next() {
        KeyValue<K, V> taken = next == null ? inner.next() : next;
        next = null;
        return taken;
    }

    @Override
    public K peekNextKey() {
        if (next == null) next = inner.next();
        return next.key;
    }

    @Override
    public void close() {
        next = null;
    }
}
