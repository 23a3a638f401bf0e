package moldau.streams.state;

import java.util.List;
import moldau.streams.KeyValue;
import moldau.streams.processor.StateStore;

/// A map that remembers.
public interface KeyValueStore<K, V> extends StateStore, ReadOnlyKeyValueStore<K, V> {
    /// @param value null deletes
    void put(K key, V value);

    /// @return the value that was there before, or null
    V putIfAbsent(K key, V value);

    void putAll(List<KeyValue<K, V>> entries);

    /// @return the value that was there, or null
    V delete(K key);
}
