package moldau.streams.engine.store;

import java.util.Comparator;
import java.util.Iterator;
import java.util.NoSuchElementException;
import moldau.streams.KeyValue;
import moldau.streams.state.KeyValueIterator;

/// An iterator that overlays a store's entries with cached or uncommitted writes. Both must have the same order.
final class MergedIterator<K> implements KeyValueIterator<K, byte[]> {
    private final KeyValueIterator<K, byte[]> stored;
    private final Iterator<KeyValue<K, byte[]>> held;
    private final Comparator<K> order;
    private final Runnable onClose;
    private KeyValue<K, byte[]> heldNext;
    private KeyValue<K, byte[]> next;

    /// @param held entries whose value is null hide those of the store
    MergedIterator(KeyValueIterator<K, byte[]> stored, Iterator<KeyValue<K, byte[]>> held,
            Comparator<K> order) {
        this(stored, held, order, () -> { });
    }

    /// @param onClose releases the `held` iterator
    MergedIterator(KeyValueIterator<K, byte[]> stored, Iterator<KeyValue<K, byte[]>> held, Comparator<K> order,
            Runnable onClose) {
        this.onClose = onClose;
        this.stored = stored;
        this.held = held;
        this.order = order;
    }

    @Override
    public boolean hasNext() {
        while (next == null) {
            if (heldNext == null && held.hasNext()) heldNext = held.next();
            if (heldNext == null) {
                if (!stored.hasNext()) return false;
                next = stored.next();
                return true;
            }
            int compared = stored.hasNext()
                    ? order.compare(heldNext.key, stored.peekNextKey()) : -1;
            if (compared > 0) {
                next = stored.next();
            } else {
                if (compared == 0) stored.next();
                if (heldNext.value != null) next = heldNext;
                heldNext = null;
            }
        }
        return true;
    }

    @Override
    public KeyValue<K, byte[]> next() {
        if (!hasNext()) throw new NoSuchElementException();
        KeyValue<K, byte[]> taken = next;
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
        onClose.run();
        stored.close();
    }
}
