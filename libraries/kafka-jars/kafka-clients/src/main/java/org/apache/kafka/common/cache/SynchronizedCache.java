package org.apache.kafka.common.cache;

/// Makes another cache thread-safe.
public final class SynchronizedCache<K, V> implements Cache<K, V> {
    private final Cache<K, V> guarded;

    public SynchronizedCache(Cache<K, V> guarded) {
        this.guarded = guarded;
    }

    @Override
    public synchronized V get(K key) {
        return guarded.get(key);
    }

    @Override
    public synchronized void put(K key, V value) {
        guarded.put(key, value);
    }

    @Override
    public synchronized boolean remove(K key) {
        return guarded.remove(key);
    }

    @Override
    public synchronized long size() {
        return guarded.size();
    }
}
