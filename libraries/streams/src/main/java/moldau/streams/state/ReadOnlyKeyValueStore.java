package moldau.streams.state;

import moldau.client.common.IsolationLevel;
import moldau.client.common.serialization.Serializer;

/// A read-only key-value store. Ranges are in the order of the keys' bytes.
public interface ReadOnlyKeyValueStore<K, V> {
    /// Returns the key's value, or null if it has none.
    V get(K key);

    /// Returns the entries in an inclusive range of keys.
    ///
    /// @param from null to start at the first key
    /// @param to null to end at the last key
    KeyValueIterator<K, V> range(K from, K to);

    /// Returns the entries of [#range] in reverse order.
    default KeyValueIterator<K, V> reverseRange(K from, K to) {
        throw new UnsupportedOperationException();
    }

    KeyValueIterator<K, V> all();

    /// Returns the entries of [#all] in reverse order.
    default KeyValueIterator<K, V> reverseAll() {
        throw new UnsupportedOperationException();
    }

    /// Returns the entries whose serialized key starts with the serialized `prefix`.
    default <PS extends Serializer<P>, P> KeyValueIterator<K, V> prefixScan(
            P prefix, PS prefixKeySerializer) {
        throw new UnsupportedOperationException();
    }

    /// Returns the approximate number of entries.
    long approximateNumEntries();

    /// Returns a view with this isolation level. `READ_COMMITTED` hides uncommitted changes.
    default ReadOnlyKeyValueStore<K, V> readOnly(IsolationLevel isolationLevel) {
        return this;
    }
}
