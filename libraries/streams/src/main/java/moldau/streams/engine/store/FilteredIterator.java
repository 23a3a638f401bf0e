package moldau.streams.engine.store;

import java.util.NoSuchElementException;
import java.util.function.Predicate;
import moldau.streams.KeyValue;
import moldau.streams.state.KeyValueIterator;

/// An iterator that filters another by key.
final class FilteredIterator<K, V> implements KeyValueIterator<K, V> {
    private final KeyValueIterator<K, V> inner;
    private final Predicate<K> wanted;

    FilteredIterator(KeyValueIterator<K, V> inner, Predicate<K> wanted) {
        this.inner = inner;
        this.wanted = wanted;
    }

    @Override
    public boolean hasNext() {
        while (inner.hasNext() && !wanted.test(inner.peekNextKey())) inner.next();
        return inner.hasNext();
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
