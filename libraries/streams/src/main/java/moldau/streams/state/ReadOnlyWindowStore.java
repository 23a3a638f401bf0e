package moldau.streams.state;

import java.time.Instant;
import moldau.client.common.IsolationLevel;
import moldau.streams.kstream.Windowed;

/// A read-only window store. It has a value for each key and window start.
public interface ReadOnlyWindowStore<K, V> {
    /// Returns the value of one window, or null if it has none.
    ///
    /// @param time the window's start
    V fetch(K key, long time);

    /// Returns a key's windows that start in an inclusive time range, with the oldest first.
    WindowStoreIterator<V> fetch(K key, Instant timeFrom, Instant timeTo)
            throws IllegalArgumentException;

    default WindowStoreIterator<V> backwardFetch(K key, Instant timeFrom, Instant timeTo)
            throws IllegalArgumentException {
        throw new UnsupportedOperationException();
    }

    /// Returns the windows in an inclusive range of keys. A null bound leaves that end open.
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

    /// Returns all windows that start in an inclusive time range.
    KeyValueIterator<Windowed<K>, V> fetchAll(Instant timeFrom, Instant timeTo)
            throws IllegalArgumentException;

    default KeyValueIterator<Windowed<K>, V> backwardFetchAll(Instant timeFrom, Instant timeTo)
            throws IllegalArgumentException {
        throw new UnsupportedOperationException();
    }

    /// Returns a view with this isolation level. `READ_COMMITTED` hides uncommitted changes.
    default ReadOnlyWindowStore<K, V> readOnly(IsolationLevel isolationLevel) {
        return this;
    }
}
