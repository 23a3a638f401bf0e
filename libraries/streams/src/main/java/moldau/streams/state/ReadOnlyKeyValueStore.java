package moldau.streams.state;

import moldau.client.common.IsolationLevel;
import moldau.client.common.serialization.Serializer;

/// A key-value store to read. Ranges are in the order of the keys' bytes.
public interface ReadOnlyKeyValueStore<K, V> {
    /// @return null if the key has no value
    V get(K key);

    /// Entries between both keys, both included.
    ///
    /// @param from null for the first key
    /// @param to null for the last key
    KeyValueIterator<K, V> range(K from, K to);

    /// As [#range], backwards.
    default KeyValueIterator<K, V> reverseRange(K from, K to) {
        throw new UnsupportedOperationException();
    }

    KeyValueIterator<K, V> all();

    /// As [#all], backwards.
    default KeyValueIterator<K, V> reverseAll() {
        throw new UnsupportedOperationException();
    }

    /// Entries whose key's bytes begin with those of `prefix`.
    default <PS extends Serializer<P>, P> KeyValueIterator<K, V> prefixScan(
            P prefix, PS prefixKeySerializer) {
        throw new UnsupportedOperationException();
    }

    /// How many entries there are, roughly.
    long approximateNumEntries();

    /// A view that shows what is committed, or all.
    default ReadOnlyKeyValueStore<K, V> readOnly(IsolationLevel isolationLevel) {
        return this;
    }
}
