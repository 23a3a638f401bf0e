package moldau.streams.engine.store;

import moldau.streams.KeyValue;
import moldau.streams.state.KeyValueIterator;
import moldau.streams.state.WindowStoreIterator;

/// Adapts an iterator that is keyed by window start to [WindowStoreIterator].
record WindowIterator<V>(KeyValueIterator<Long, V> inner) implements WindowStoreIterator<V> {
    @Override
    public boolean hasNext() {
        return inner.hasNext();
    }

    @Override
    public KeyValue<Long, V> next() {
        return inner.next();
    }

    @Override
    public Long peekNextKey() {
        return inner.peekNextKey();
    }

    @Override
    public void close() {
        inner.close();
    }
}
