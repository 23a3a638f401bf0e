package moldau.streams.state;

import java.time.Instant;
import moldau.client.common.IsolationLevel;
import moldau.streams.kstream.Windowed;

/// A window store to read: values by key and the time their windows begin.
public interface ReadOnlyWindowStore<K, V> {
    /// @param time when the window begins
    /// @return null if there is no such window
    V fetch(K key, long time);

    /// The windows of a key that begin between both times, both included, oldest first.
    WindowStoreIterator<V> fetch(K key, Instant timeFrom, Instant timeTo)
            throws IllegalArgumentException;

    default WindowStoreIterator<V> backwardFetch(K key, Instant timeFrom, Instant timeTo)
            throws IllegalArgumentException {
        throw new UnsupportedOperationException();
    }

    /// The windows of the keys between `keyFrom` and `keyTo`, both included; null is no bound.
    KeyValueIterator<Windowed<K>, V> fetch(
            K keyFrom, K keyTo, Instant timeFrom, Instant timeTo) throws IllegalArgumentException;

    default KeyValueIterator<Windowed<K>, V> backwardFetch(
            K keyFrom, K keyTo, Instant timeFrom, Instant timeTo) throws IllegalArgumentException {
        throw new UnsupportedOperationException();
    }

    KeyValueIterator<Windowed<K>, V> all();

    default KeyValueIterator<Windowed<K>, V> backwardAll() {
        throw new UnsupportedOperationException();
    }

    /// All windows that begin between both times, both included.
    KeyValueIterator<Windowed<K>, V> fetchAll(Instant timeFrom, Instant timeTo)
            throws IllegalArgumentException;

    default KeyValueIterator<Windowed<K>, V> backwardFetchAll(Instant timeFrom, Instant timeTo)
            throws IllegalArgumentException {
        throw new UnsupportedOperationException();
    }

    /// A view that shows what is committed, or all.
    default ReadOnlyWindowStore<K, V> readOnly(IsolationLevel isolationLevel) {
        return this;
    }
}
