package moldau.streams.engine.store;

import moldau.streams.KeyValue;
import moldau.streams.errors.StateStoreMigratedException;
import moldau.streams.processor.StateStore;
import moldau.streams.state.KeyValueIterator;

/// An iterator that throws at its end if the store has been closed meanwhile. A closed in-memory or segmented store
/// appears empty, so the result would otherwise be silently incomplete.
record WhileOpen<K, V>(StateStore store, KeyValueIterator<K, V> inner) implements KeyValueIterator<K, V> {
    /// Throws if the store has been closed. Call it after a read, which may then have missed entries.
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
