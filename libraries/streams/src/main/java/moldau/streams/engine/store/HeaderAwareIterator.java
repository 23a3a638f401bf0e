package moldau.streams.engine.store;

import java.util.function.BiFunction;
import java.util.function.Function;
import moldau.client.common.header.Headers;
import moldau.streams.KeyValue;
import moldau.streams.state.KeyValueIterator;

/// A deserializing iterator for stores with headers. Deserializing a key needs the headers that are stored with its
/// value, so `peekNextKey` reads the whole entry.
final class HeaderAwareIterator<B, K, V> implements KeyValueIterator<K, V> {
    private final KeyValueIterator<B, byte[]> inner;
    private final BiFunction<B, Headers, K> key;
    private final Function<byte[], V> value;
    private KeyValue<K, V> next;

    HeaderAwareIterator(KeyValueIterator<B, byte[]> inner, BiFunction<B, Headers, K> key, Function<byte[], V> value) {
        this.inner = inner;
        this.key = key;
        this.value = value;
    }

    @Override
    public boolean hasNext() {
        return next != null || inner.hasNext();
    }

    @Override
    public KeyValue<K, V> next() {
        peekNextKey();
        KeyValue<K, V> taken = next;
        next = null;
        return taken;
    }

    @Override
    public K peekNextKey() {
        if (next == null) {
            KeyValue<B, byte[]> stored = inner.next();
            next = new KeyValue<>(key.apply(stored.key, HeaderBytes.read(stored.value)), value.apply(stored.value));
        }
        return next.key;
    }

    @Override
    public void close() {
        next = null;
        inner.close();
    }
}
