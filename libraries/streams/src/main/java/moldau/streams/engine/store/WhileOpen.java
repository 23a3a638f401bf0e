package moldau.streams.engine.store;

import moldau.streams.KeyValue;
import moldau.streams.errors.StateStoreMigratedException;
import moldau.streams.processor.StateStore;
import moldau.streams.state.KeyValueIterator;

/// The entries of a store that may close meanwhile. They then end with an exception, because a closed store in memory
/// or with segments reads as an empty one.
record WhileOpen<K, V>(StateStore store, KeyValueIterator<K, V> inner) implements KeyValueIterator<K, V> {
    /// Call this after reading from a store.
    static void check(StateStore store) {
        if (!store.isOpen()) {
            throw new StateStoreMigratedException(
                    "A partition of store " + store.name() + " was closed while it was being read. Try again.");
        }
    }

    @Override
    public boolean hasNext() {
        if (inner.hasNext()) return true;
        check(store);
        return false;
    }

    @Override
    public KeyValue<K, V> next() {
        return inner.next();
    }

    @Override
    public K peekNextKey() {
        return inner.peekNextKey();
    }

    @Override
    public void close() {
        inner.close();
    }
}
