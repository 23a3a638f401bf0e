package org.apache.kafka.common.cache;

import java.util.LinkedHashMap;
import java.util.SequencedMap;

/// When it is full, it forgets the key that has not been used for the longest time. For one thread.
public final class LRUCache<K, V> implements Cache<K, V> {
    private final SequencedMap<K, V> byLastUse = new LinkedHashMap<>();
    private final int sizeMax;

    public LRUCache(int sizeMax) {
        this.sizeMax = sizeMax;
    }

    @Override
    public V get(K key) {
        V value = byLastUse.get(key);
        if (value != null) byLastUse.putLast(key, value);
        return value;
    }

    @Override
    public void put(K key, V value) {
        byLastUse.putLast(key, value);
        if (byLastUse.size() > sizeMax) byLastUse.pollFirstEntry();
    }

    @Override
    public boolean remove(K key) {
        return byLastUse.remove(key) != null;
    }

    @Override
    public long size() {
        return byLastUse.size();
    }
}
