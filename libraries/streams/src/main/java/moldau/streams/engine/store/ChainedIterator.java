package moldau.streams.engine.store;

import java.util.Iterator;
import java.util.List;
import java.util.NoSuchElementException;
import java.util.function.Supplier;
import moldau.streams.KeyValue;
import moldau.streams.state.KeyValueIterator;

/// Concatenates iterators, such as those of several partitions. Each is opened when the previous one is exhausted.
final class ChainedIterator<K, V> implements KeyValueIterator<K, V> {
    private final Iterator<Supplier<KeyValueIterator<K, V>>> parts;
    private KeyValueIterator<K, V> current;

    ChainedIterator(List<Supplier<KeyValueIterator<K, V>>> parts) {
        this.parts = parts.iterator();
    }

    @Override
    public boolean hasNext() {
        while (current == null || !current.hasNext()) {
            if (!parts.hasNext()) return false;
            close();
            current = parts.next().get();
        }
        return true;
    }

    @Override
    public KeyValue<K, V> next() {
        if (!hasNext()) throw new NoSuchElementException();
        return current.next();
    }

    @Override
    public K peekNextKey() {
        if (!hasNext()) throw new NoSuchElementException();
        return current.peekNextKey();
    }

    @Override
    public void close() {
        if (current != null) current.close();
    }
}
