package moldau.streams.state;

import java.time.Instant;
import moldau.streams.kstream.Windowed;
import moldau.streams.processor.StateStore;

/// A state store with a value for each key and window start. Windows expire after the retention time.
public interface WindowStore<K, V> extends StateStore, ReadOnlyWindowStore<K, V> {
    /// Stores the value of a window. A null value deletes it.
    void put(K key, V value, long windowStartTimestamp);

    WindowStoreIterator<V> fetch(K key, long timeFrom, long timeTo);

    @Override
    default WindowStoreIterator<V> fetch(K key, Instant timeFrom, Instant timeTo)
            throws IllegalArgumentException {
        return fetch(key, Millis.of(timeFrom, "timeFrom"), Millis.of(timeTo, "timeTo"));
    }

    default WindowStoreIterator<V> backwardFetch(K key, long timeFrom, long timeTo) {
        throw new UnsupportedOperationException();
    }

    @Override
    default WindowStoreIterator<V> backwardFetch(K key, Instant timeFrom, Instant timeTo)
            throws IllegalArgumentException {
        return backwardFetch(key, Millis.of(timeFrom, "timeFrom"), Millis.of(timeTo, "timeTo"));
    }

    KeyValueIterator<Windowed<K>, V> fetch(K keyFrom, K keyTo, long timeFrom, long timeTo);

    @Override
    default KeyValueIterator<Windowed<K>, V> fetch(
            K keyFrom, K keyTo, Instant timeFrom, Instant timeTo) throws IllegalArgumentException {
        return fetch(keyFrom, keyTo, Millis.of(timeFrom, "timeFrom"), Millis.of(timeTo, "timeTo"));
    }

    default KeyValueIterator<Windowed<K>, V> backwardFetch(
            K keyFrom, K keyTo, long timeFrom, long timeTo) {
        throw new UnsupportedOperationException();
    }

    @Override
    default KeyValueIterator<Windowed<K>, V> backwardFetch(
            K keyFrom, K keyTo, Instant timeFrom, Instant timeTo) throws IllegalArgumentException {
        return backwardFetch(
                keyFrom, keyTo, Millis.of(timeFrom, "timeFrom"), Millis.of(timeTo, "timeTo"));
    }

    KeyValueIterator<Windowed<K>, V> fetchAll(long timeFrom, long timeTo);

    @Override
    default KeyValueIterator<Windowed<K>, V> fetchAll(Instant timeFrom, Instant timeTo)
            throws IllegalArgumentException {
        return fetchAll(Millis.of(timeFrom, "timeFrom"), Millis.of(timeTo, "timeTo"));
    }

    default KeyValueIterator<Windowed<K>, V> backwardFetchAll(long timeFrom, long timeTo) {
        throw new UnsupportedOperationException();
    }

    @Override
    default KeyValueIterator<Windowed<K>, V> backwardFetchAll(Instant timeFrom, Instant timeTo)
            throws IllegalArgumentException {
        return backwardFetchAll(Millis.of(timeFrom, "timeFrom"), Millis.of(timeTo, "timeTo"));
    }
}
