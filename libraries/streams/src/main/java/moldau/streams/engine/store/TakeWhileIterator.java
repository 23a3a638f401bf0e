package moldau.streams.engine.store;

import java.util.NoSuchElementException;
import java.util.function.Predicate;
import moldau.streams.KeyValue;
import moldau.streams.state.KeyValueIterator;

/// An iterator that stops at the first key that does not match a predicate.
final class TakeWhileIterator<K, V> implements KeyValueIterator<K, V> {
    private final KeyValueIterator<K, V> inner;
    private final Predicate<K> wanted;

    TakeWhileIterator(KeyValueIterator<K, V> inner, Predicate<K> wanted) {
        this.inner = inner;
        this.wanted = wanted;
    }

    @Override
    public boolean hasNext() {
        return inner.hasNext() && wanted.test(inner.peekNextKey());
    }

    @Override
    public KeyValue<K, V> next() {
        if (!hasNext()) throw new NoSuchElementException();
        return inner.next();
    }

    @Override
    public K peekNextKey() {
        if (!hasNext()) throw new NoSuchElementException();
        return inner.peekNextKey();
    }

    @Override
    public void close() {
        inner.close();
    }
}
