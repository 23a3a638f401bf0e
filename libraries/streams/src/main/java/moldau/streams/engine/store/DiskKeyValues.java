package moldau.streams.engine.store;

import java.util.Collections;
import java.util.List;
import moldau.client.common.serialization.Serializer;
import moldau.client.common.utils.Bytes;
import moldau.streams.KeyValue;
import moldau.streams.processor.BatchingStateRestoreCallback;
import moldau.streams.processor.StateStore;
import moldau.streams.processor.StateStoreContext;
import moldau.streams.state.KeyValueIterator;
import moldau.streams.state.KeyValueStore;

/// A key-value bytes store in RocksDB, in `<task>/rocksdb/<store>`.
final class DiskKeyValues implements KeyValueStore<Bytes, byte[]>, DelegatingStore {
    private final DiskSingle database;
    private final DiskLifecycle lifecycle;
    private DiskDatabase base;

    DiskKeyValues(String name, ValueLayout layout) {
        this.database = new DiskSingle(name, _ -> true);
        this.lifecycle = new DiskLifecycle(name, database, root -> DiskValues.of(layout, root));
    }

    @Override
    public StateStore lifecycle() {
        return lifecycle;
    }

    @Override
    public void init(StateStoreContext context, StateStore root) {
        lifecycle.init(context, root);
        base = database.base();
        context.register(root, (BatchingStateRestoreCallback) base::fill);
    }

    @Override
    public void put(Bytes key, byte[] value) {
        synchronized (lifecycle.progress()) {
            base.put(key.get(), value);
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
    public void putAll(List<KeyValue<Bytes, byte[]>> entries) {
        synchronized (lifecycle.progress()) {
            for (KeyValue<Bytes, byte[]> entry : entries) base.put(entry.key.get(), entry.value);
            lifecycle.advance();
        }
    }

    @Override
    public byte[] delete(Bytes key) {
        byte[] before = get(key);
        put(key, null);
        return before;
    }

    @Override
    public byte[] get(Bytes key) {
        return base.get(key.get());
    }

    private static byte[] bytes(Bytes key) {
        return key == null ? null : key.get();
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
        return base.range(bytes(from), bytes(to), backwards);
    }

    @Override
    public KeyValueIterator<Bytes, byte[]> all() {
        return base.range(null, null, false);
    }

    @Override
    public KeyValueIterator<Bytes, byte[]> reverseAll() {
        return base.range(null, null, true);
    }

    @Override
    public <PS extends Serializer<P>, P> KeyValueIterator<Bytes, byte[]> prefixScan(
            P prefix, PS prefixKeySerializer) {
        Bytes from = Bytes.wrap(prefixKeySerializer.serialize(null, prefix));
        Bytes after = Ranges.after(from);
        return new TakeWhileIterator<>(base.range(from.get(), bytes(after), false),
                key -> after == null || key.compareTo(after) < 0);
    }

    @Override
    public long approximateNumEntries() {
        return base.count();
    }
}
