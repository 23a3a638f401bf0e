package moldau.streams.engine.store;

import java.util.Iterator;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentNavigableMap;
import java.util.concurrent.ConcurrentSkipListMap;
import moldau.client.common.utils.Bytes;

/// Bytes to values, in memory: a hash map until somebody asks for an order, then also a sorted one.
/// One thread writes, others may read; their ranges see changes or not.
final class Index<V> {
    private final ConcurrentHashMap<Bytes, V> byHash = new ConcurrentHashMap<>();
    private volatile ConcurrentSkipListMap<Bytes, V> sorted;

    V get(Bytes key) {
        return byHash.get(key);
    }

    /// @return the value before, or null
    V put(Bytes key, V value) {
        if (sorted == null) {
            synchronized (this) {
                if (sorted == null) return byHash.put(key, value);
            }
        }
        sorted.put(key, value);
        return byHash.put(key, value);
    }

    /// @return the value before, or null
    V remove(Bytes key) {
        if (sorted == null) {
            synchronized (this) {
                if (sorted == null) return byHash.remove(key);
            }
        }
        sorted.remove(key);
        return byHash.remove(key);
    }

    int size() {
        return byHash.size();
    }

    void clear() {
        byHash.clear();
        if (sorted != null) sorted.clear();
    }

    /// Entries between both keys.
    ///
    /// @param from included; null is no bound
    /// @param to null is no bound
    Iterator<Map.Entry<Bytes, V>> range(Bytes from, Bytes to, boolean toIncluded, boolean backwards) {
        ConcurrentNavigableMap<Bytes, V> part = sorted();
        if (from != null) part = part.tailMap(from, true);
        if (to != null) part = part.headMap(to, toIncluded);
        return (backwards ? part.descendingMap() : part).entrySet().iterator();
    }

    private ConcurrentNavigableMap<Bytes, V> sorted() {
        if (sorted != null) return sorted;
        synchronized (this) {
            if (sorted == null) sorted = new ConcurrentSkipListMap<>(byHash);
        }
        return sorted;
    }
}
