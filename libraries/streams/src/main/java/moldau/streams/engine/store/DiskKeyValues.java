package moldau.streams.engine.store;

import java.util.Collections;
import java.util.List;
import java.util.Map;
import moldau.client.TopicPartition;
import moldau.client.common.serialization.Serializer;
import moldau.client.common.utils.Bytes;
import moldau.streams.KeyValue;
import moldau.streams.processor.BatchingStateRestoreCallback;
import moldau.streams.processor.StateStore;
import moldau.streams.processor.StateStoreContext;
import moldau.streams.query.Position;
import moldau.streams.state.KeyValueIterator;
import moldau.streams.state.KeyValueStore;

/// Bytes to bytes, on disk, in `<task>/rocksdb/<store>`.
final class DiskKeyValues implements KeyValueStore<Bytes, byte[]>, ManagedStore {
    private final String name;
    private final ValueLayout layout;
    private final StorePosition progress = new StorePosition();
    private StoreContext context;
    private DiskBase base;
    private volatile boolean open;

    DiskKeyValues(String name, ValueLayout layout) {
        this.name = name;
        this.layout = layout;
    }

    @Override
    public String name() {
        return name;
    }

    @Override
    public void init(StateStoreContext context, StateStore root) {
        this.context = context instanceof StoreContext own ? own : null;
        base = DiskSingle.open(context, name, DiskValues.of(layout, root), progress, this::isOpen);
        open = true;
        context.register(root, (BatchingStateRestoreCallback) base::fill);
    }

    private void advance() {
        if (context != null) context.advance(progress);
    }

    @Override
    public void put(Bytes key, byte[] value) {
        base.put(key.get(), value);
        advance();
    }

    @Override
    public byte[] putIfAbsent(Bytes key, byte[] value) {
        byte[] before = get(key);
        if (before == null) put(key, value);
        return before;
    }

    @Override
    public void putAll(List<KeyValue<Bytes, byte[]>> entries) {
        for (KeyValue<Bytes, byte[]> entry : entries) base.put(entry.key.get(), entry.value);
        advance();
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
        return new Until<>(base.range(from.get(), bytes(after), false),
                key -> after == null || key.compareTo(after) < 0);
    }

    @Override
    public long approximateNumEntries() {
        return base.count();
    }

    @Override
    public long approximateNumUncommittedBytes() {
        return base.uncommittedBytes();
    }

    @Override
    public void flush() {
        base.flush();
    }

    @Override
    public void commit(Map<TopicPartition, Long> changelogOffsets) {
        base.commit(changelogOffsets, getPosition());
    }

    @Override
    public Long committedOffset(TopicPartition partition) {
        return base.committedOffset(partition);
    }

    @Override
    public boolean managesOffsets() {
        return true;
    }

    @Override
    public void close() {
        open = false;
        if (base != null) base.close();
    }

    @Override
    public void abandon() {
        open = false;
        if (base != null) base.abandon();
    }

    @Override
    public boolean persistent() {
        return true;
    }

    @Override
    public boolean isOpen() {
        return open;
    }

    @Override
    public Position getPosition() {
        return progress.position();
    }
}
