package moldau.streams.engine.store;

import java.util.function.Function;
import moldau.streams.KeyValue;
import moldau.streams.state.KeyValueIterator;

/// An iterator that maps the keys and values of another.
final class Mapped<A, B, K, V> implements KeyValueIterator<K, V> {
    private final KeyValueIterator<A, B> inner;
    private final Function<A, K> key;
    private final Function<B, V> value;

    Mapped(KeyValueIterator<A, B> inner, Function<A, K> key, Function<B, V> value) {
        this.inner = inner;
        this.key = key;
        this.value = value;
    }

    @Override
    public boolean hasNext() {
        return inner.hasNext();
    }

    @Override
    public KeyValue<K, V> next() {
        KeyValue<A, B> next = inner.next();
        return new KeyValue<>(key.apply(next.key), value.apply(next.value));
    }

    @Override
    public K peekNextKey() {
        return key.apply(inner.peekNextKey());
    }

    @Override
    public void close() {
        inner.close();
    }
}
