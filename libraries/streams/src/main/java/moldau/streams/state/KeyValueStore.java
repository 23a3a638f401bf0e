package moldau.streams.state;

import java.util.List;
import moldau.streams.KeyValue;
import moldau.streams.processor.StateStore;

/// A state store that maps keys to values.
public interface KeyValueStore<K, V> extends StateStore, ReadOnlyKeyValueStore<K, V> {
    /// Stores a value. A null value deletes the key.
    void put(K key, V value);

    /// Stores a value unless the key has one. It returns the existing value, or null.
    V putIfAbsent(K key, V value);

    void putAll(List<KeyValue<K, V>> entries);

    /// Deletes a key, and returns its previous value, or null.
    V delete(K key);
}
