package moldau.streams.engine.store;

import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.function.Consumer;
import moldau.client.common.serialization.Serializer;
import moldau.client.common.utils.Bytes;
import moldau.streams.KeyValue;
import moldau.streams.processor.StateStore;
import moldau.streams.processor.StateStoreContext;
import moldau.streams.state.KeyValueIterator;
import moldau.streams.state.KeyValueStore;

/// An in-memory LRU key-value bytes store with a maximum number of entries. Evicted keys are also deleted from the
/// changelog.
final class LruKeyValues implements KeyValueStore<Bytes, byte[]>, DelegatingStore {
    private final LinkedHashMap<Bytes, byte[]> entries;
    private final MemoryLifecycle lifecycle;
    private Consumer<Bytes> forgotten = _ -> {};

    LruKeyValues(String name, int entriesMax) {
        this.lifecycle = new MemoryLifecycle(name, this::clear);
        this.entries = new LinkedHashMap<>(16, 0.75f, true) {
            private static final long serialVersionUID = 1;

            @Override
            protected boolean removeEldestEntry(Map.Entry<Bytes, byte[]> eldest) {
                if (size() <= entriesMax) return false;
                forgotten.accept(eldest.getKey());
                return true;
            }
        };
    }

    /// @param listener called with each evicted key
    void onForgotten(Consumer<Bytes> listener) {
        forgotten = listener;
    }

    @Override
    public StateStore lifecycle() {
        return lifecycle;
    }

    @Override
    public void init(StateStoreContext context, StateStore root) {
        lifecycle.init(context, root);
        context.register(root, (key, value) -> set(Bytes.wrap(key), value));
    }

    private synchronized byte[] set(Bytes key, byte[] value) {
        return value == null ? entries.remove(key) : entries.put(key, value);
    }

    @Override
    public void put(Bytes key, byte[] value) {
        synchronized (lifecycle.progress()) {
            set(key, value);
            lifecycle.advance();
        }
    }

    @Override
    public byte[] putIfAbsent(Bytes key, byte[] value) {
        byte[] before = get(key);
        if (before == null) put(key, value);
        return before;
    }

    @Override
    public void putAll(List<KeyValue<Bytes, byte[]>> all) {
        for (KeyValue<Bytes, byte[]> entry : all) put(entry.key, entry.value);
    }

    @Override
    public byte[] delete(Bytes key) {
        synchronized (lifecycle.progress()) {
            byte[] before = set(key, null);
            lifecycle.advance();
            return before;
        }
    }

    @Override
    public synchronized byte[] get(Bytes key) {
        return entries.get(key);
    }

    @Override
    public KeyValueIterator<Bytes, byte[]> range(Bytes from, Bytes to) {
        return range(from, to, true, false);
    }

    @Override
    public KeyValueIterator<Bytes, byte[]> reverseRange(Bytes from, Bytes to) {
        return range(from, to, true, true);
    }

    @Override
    public KeyValueIterator<Bytes, byte[]> all() {
        return range(null, null, true, false);
    }

    @Override
    public KeyValueIterator<Bytes, byte[]> reverseAll() {
        return range(null, null, true, true);
    }

    @Override
    public <PS extends Serializer<P>, P> KeyValueIterator<Bytes, byte[]> prefixScan(P prefix, PS prefixKeySerializer) {
        Bytes from = Bytes.wrap(prefixKeySerializer.serialize(null, prefix));
        return range(from, Ranges.after(from), false, false);
    }

    /// Iterates over a sorted copy, because the map is in access order. Iterating does not count as an access.
    private synchronized KeyValueIterator<Bytes, byte[]> range(
            Bytes from, Bytes to, boolean toIncluded, boolean backwards) {
        if (Ranges.isEmpty(from, to)) return new StoreEntries<>(Collections.emptyIterator());
        NavigableMap<Bytes, byte[]> part = new TreeMap<>(entries);
        if (from != null) part = part.tailMap(from, true);
        if (to != null) part = part.headMap(to, toIncluded);
        return StoreEntries.of((backwards ? part.descendingMap() : part).entrySet().iterator());
    }

    @Override
    public synchronized long approximateNumEntries() {
        return entries.size();
    }

    private synchronized void clear() {
        entries.clear();
    }
}
