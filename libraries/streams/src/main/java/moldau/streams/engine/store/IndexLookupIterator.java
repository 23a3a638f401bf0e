package moldau.streams.engine.store;

import java.util.NoSuchElementException;
import java.util.function.Function;
import moldau.client.common.utils.Bytes;
import moldau.streams.KeyValue;
import moldau.streams.state.KeyValueIterator;

/// Iterates over an index and looks up the value of each entry. Skips entries whose values have since been deleted.
final class IndexLookupIterator<K, V> implements KeyValueIterator<K, V> {
    private final KeyValueIterator<Bytes, byte[]> index;
    private final Function<Bytes, K> key;
    private final Function<K, V> value;
    private KeyValue<K, V> next;

    IndexLookupIterator(KeyValueIterator<Bytes, byte[]> index, Function<Bytes, K> key,
            Function<K, V> value) {
        this.index = index;
        this.key = key;
        this.value = value;
    }

    @Override
    public boolean hasNext() {
        while (next == null && index.hasNext()) {
            K found = key.apply(index.next().key);
            if (value.apply(found) instanceof V its) next = new KeyValue<>(found, its);
        }
        return next != null;
    }

    @Override
    public KeyValue<K, V> next() {
        if (!hasNext()) throw new NoSuchElementException();
        KeyValue<K, V> taken = next;
        next = null;
        return taken;
    }

    @Override
    public K peekNextKey() {
        if (!hasNext()) throw new NoSuchElementException();
        return next.key;
    }

    @Override
    public void close() {
        index.close();
    }
}
