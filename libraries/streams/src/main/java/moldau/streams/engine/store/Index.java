package moldau.streams.engine.store;

import java.util.NoSuchElementException;
import java.util.concurrent.ConcurrentHashMap;
import moldau.client.common.utils.Bytes;
import moldau.streams.KeyValue;
import moldau.streams.state.KeyValueIterator;

/// An in-memory map with byte keys: a hash map, plus a sorted key index that is built on the first range query. One
/// thread writes; others may read.
final class Index<V> {
    private final ConcurrentHashMap<Bytes, V> byHash = new ConcurrentHashMap<>();
    private SortedKeys sorted;

    V get(Bytes key) {
        return byHash.get(key);
    }

    /// @return the value before, or null
    synchronized V put(Bytes key, V value) {
        V before = byHash.put(key, value);
        if (before == null && sorted != null) sorted.add(key);
        return before;
    }

    /// @return the value before, or null
    synchronized V remove(Bytes key) {
        V before = byHash.remove(key);
        if (before != null && sorted != null) sorted.remove(key);
        return before;
    }

    int size() {
        return byHash.size();
    }

    synchronized void clear() {
        byHash.clear();
        sorted = null;
    }

    /// Iterates over the keys that are in the range now. As in Kafka Streams, each key has the value at the time the
    /// iterator reaches it, and is skipped if it has been deleted by then.
    ///
    /// @param from included; null is no bound
    /// @param to null is no bound
    synchronized KeyValueIterator<Bytes, V> range(Bytes from, Bytes to, boolean toIncluded, boolean backwards) {
        if (sorted == null) {
            sorted = new SortedKeys();
            byHash.keySet().forEach(sorted::add);
        }
        return new Range(sorted.walk(from, to, toIncluded, backwards));
    }

    private final class Range implements KeyValueIterator<Bytes, V> {
        private final SortedKeys.Walk keys;
        private Bytes key;
        private V value;

        Range(SortedKeys.Walk keys) {
            this.keys = keys;
        }

        @Override
        public boolean hasNext() {
            while (value == null) {
                synchronized (Index.this) {
                    key = keys.take();
                }
                if (key == null) return false;
                value = get(key);
            }
            return true;
        }

        /// A key that [#hasNext] has promised is returned even if it has been deleted since.
        @Override
        public KeyValue<Bytes, V> next() {
            KeyValue<Bytes, V> taken = new KeyValue<>(peekNextKey(), byHash.getOrDefault(key, value));
            value = null;
            return taken;
        }

        @Override
        public Bytes peekNextKey() {
            if (!hasNext()) throw new NoSuchElementException();
            return key;
        }

        @Override
        public void close() {
            synchronized (Index.this) {
                keys.close();
            }
            value = null;
        }
    }
}
