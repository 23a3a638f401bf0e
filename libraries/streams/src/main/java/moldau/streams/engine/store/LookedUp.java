package moldau.streams.engine.store;

import java.util.function.Function;
import moldau.client.common.utils.Bytes;
import moldau.streams.KeyValue;
import moldau.streams.state.KeyValueIterator;

/// Entries of an index with the values they point at.
final class LookedUp<K, V> implements KeyValueIterator<K, V> {
    private final KeyValueIterator<Bytes, byte[]> index;
    private final Function<Bytes, K> key;
    private final Function<K, V> value;

    LookedUp(KeyValueIterator<Bytes, byte[]> index, Function<Bytes, K> key,
            Function<K, V> value) {
        this.index = index;
        this.key = key;
        this.value = value;
    }

    @Override
    public boolean hasNext() {
        return index.hasNext();
    }

    @Override
    public KeyValue<K, V> next() {
        K found = key.apply(index.next().key);
        return new KeyValue<>(found, value.apply(found));
    }

    @Override
    public K peekNextKey() {
        return key.apply(index.peekNextKey());
    }

    @Override
    public void close() {
        index.close();
    }
}
