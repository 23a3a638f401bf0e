package moldau.streams.engine.store;

import java.util.Collections;
import java.util.List;
import moldau.client.common.serialization.Serializer;
import moldau.client.common.utils.Bytes;
import moldau.streams.KeyValue;
import moldau.streams.processor.StateStore;
import moldau.streams.processor.StateStoreContext;
import moldau.streams.state.KeyValueIterator;
import moldau.streams.state.KeyValueStore;

/// An in-memory key-value bytes store.
final class MemoryKeyValues implements KeyValueStore<Bytes, byte[]>, DelegatingStore {
    private final Index<byte[]> entries = new Index<>();
    private final MemoryLifecycle lifecycle;

    MemoryKeyValues(String name) {
        this.lifecycle = new MemoryLifecycle(name, entries::clear);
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

    private byte[] set(Bytes key, byte[] value) {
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
        byte[] before = entries.get(key);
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
            byte[] before = entries.remove(key);
            lifecycle.advance();
            return before;
        }
    }

    @Override
    public byte[] get(Bytes key) {
        return entries.get(key);
    }

    @Override
    public KeyValueIterator<Bytes, byte[]> range(Bytes from, Bytes to) {
        return range(from, to, false);
    }

    @Override
    public KeyValueIterator<Bytes, byte[]> reverseRange(Bytes from, Bytes to) {
        return range(from, to, true);
    }

    private KeyValueIterator<Bytes, byte[]> range(Bytes from, Bytes to, boolean backwards) {
        if (Ranges.isEmpty(from, to)) return new StoreEntries<>(Collections.emptyIterator());
        return entries.range(from, to, true, backwards);
    }

    @Override
    public KeyValueIterator<Bytes, byte[]> all() {
        return range(null, null, false);
    }

    @Override
    public KeyValueIterator<Bytes, byte[]> reverseAll() {
        return range(null, null, true);
    }

    @Override
    public <PS extends Serializer<P>, P> KeyValueIterator<Bytes, byte[]> prefixScan(
            P prefix, PS prefixKeySerializer) {
        Bytes from = Bytes.wrap(prefixKeySerializer.serialize(null, prefix));
        return entries.range(from, Ranges.after(from), false, false);
    }

    @Override
    public long approximateNumEntries() {
        return entries.size();
    }
}
