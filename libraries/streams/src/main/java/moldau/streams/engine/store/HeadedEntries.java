package moldau.streams.engine.store;

import java.util.function.BiFunction;
import java.util.function.Function;
import moldau.client.common.header.Headers;
import moldau.streams.KeyValue;
import moldau.streams.state.KeyValueIterator;

/// Entries of a store that keeps headers. A key is read with the headers that lie beside its value, so that looking
/// at the next key takes the whole entry.
final class HeadedEntries<B, K, V> implements KeyValueIterator<K, V> {
    private final KeyValueIterator<B, byte[]> inner;
    private final BiFunction<B, Headers, K> key;
    private final Function<byte[], V> value;
    private KeyValue<K, V> next;

    HeadedEntries(KeyValueIterator<B, byte[]> inner, BiFunction<B, Headers, K> key, Function<byte[], V> value) {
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
