package org.apache.kafka.common.cache;

/// What Connect's converters and transformations keep their schemas in.
public interface Cache<K, V> {
    /// @return null if the key is not kept
    V get(K key);

    void put(K key, V value);

    /// @return whether the key was kept
    boolean remove(K key);

    long size();
}
