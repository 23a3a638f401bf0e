package moldau.streams.engine.store;

import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import moldau.client.TopicPartition;
import moldau.client.common.serialization.Serializer;
import moldau.client.common.utils.Bytes;
import moldau.streams.KeyValue;
import moldau.streams.processor.RecordContext;
import moldau.streams.processor.StateStore;
import moldau.streams.processor.StateStoreContext;
import moldau.streams.state.KeyValueIterator;
import moldau.streams.state.KeyValueStore;

/// Holds changes back if there is a cache, writes them to the changelog if there is one, and then
/// to the store below.
final class KeptKeyValues implements KeyValueStore<Bytes, byte[]>, Layer {
    private final KeyValueStore<Bytes, byte[]> inner;
    private final ValueLayout layout;
    private final boolean caching;
    private final boolean logging;
    private StoreContext context;
    private CachedEntries held;
    private CacheListener<Bytes, byte[]> leaving;
    private boolean oldWanted;

    KeptKeyValues(KeyValueStore<Bytes, byte[]> inner, ValueLayout layout, StoreBuild<?> build) {
        this.inner = inner;
        this.layout = layout;
        this.caching = build.caching();
        this.logging = build.loggingEnabled();
    }

    @Override
    public KeyValueStore<Bytes, byte[]> inner() {
        return inner;
    }

    @Override
    public void init(StateStoreContext context, StateStore root) {
        this.context = (StoreContext) context;
        if (caching) {
            held = new CachedEntries(this.context, name(), CachedEntries.Keyed.PLAIN, this::drained,
                    () -> Long.MAX_VALUE);
        }
        inner.init(context, root);
        if (logging && inner instanceof RecentKeyValues recent) {
            recent.onForgotten(key -> log(key, null));
        }
    }

    /// @return false without a cache
    boolean listenToBytes(CacheListener<Bytes, byte[]> listener, boolean withOldValues) {
        if (!caching) return false;
        leaving = listener;
        oldWanted = withOldValues;
        return true;
    }

    private void drained(Bytes key, byte[] value, RecordContext origin, CachedEntries.Below below) {
        RecordContext before = context.origin();
        context.origin(origin);
        try {
            boolean oldNeeded = leaving != null && (value == null || oldWanted) && below != CachedEntries.Below.ABSENT;
            byte[] old = oldNeeded ? inner.get(key) : null;
            // Made and deleted since the last time: nobody below has heard of the key.
            if (leaving != null && value == null && old == null) return;
            write(key, value);
            if (leaving != null) leaving.flushed(key, value, oldWanted ? old : null,
                    layout.timestamp(value, origin.timestamp()), origin.headers());
        } finally {
            context.origin(before);
        }
    }

    private void write(Bytes key, byte[] value) {
        inner.put(key, value);
        log(key, value);
    }

    private void log(Bytes key, byte[] stored) {
        if (!logging) return;
        context.log(name(), key.get(), layout.value(stored), layout.timestamp(stored, context.timestamp()),
                layout.logged(stored, context));
    }

    @Override
    public void put(Bytes key, byte[] value) {
        if (held == null) write(key, value);
        else held.put(key, value, context.origin(), CachedEntries.Below.UNKNOWN);
    }

    @Override
    public byte[] putIfAbsent(Bytes key, byte[] value) {
        byte[] before = get(key);
        if (before == null) put(key, value);
        return before;
    }

    @Override
    public void putAll(List<KeyValue<Bytes, byte[]>> entries) {
        for (KeyValue<Bytes, byte[]> entry : entries) put(entry.key, entry.value);
    }

    @Override
    public byte[] delete(Bytes key) {
        if (held == null) {
            byte[] before = inner.delete(key);
            log(key, null);
            return before;
        }
        byte[] before = get(key);
        put(key, null);
        return before;
    }

    @Override
    public byte[] get(Bytes key) {
        if (held == null) return inner.get(key);
        byte[] value = held.read(key);
        if (value != CachedEntries.UNKNOWN) return value;
        value = inner.get(key);
        if (inner instanceof DiskKeyValues && context.isAtWork() && held.takesCopies()) held.copy(key, value);
        return value;
    }

    @Override
    public KeyValueIterator<Bytes, byte[]> range(Bytes from, Bytes to) {
        return merged(() -> inner.range(from, to), from, to, true, false);
    }

    @Override
    public KeyValueIterator<Bytes, byte[]> reverseRange(Bytes from, Bytes to) {
        return merged(() -> inner.reverseRange(from, to), from, to, true, true);
    }

    @Override
    public KeyValueIterator<Bytes, byte[]> all() {
        return merged(inner::all, null, null, true, false);
    }

    @Override
    public KeyValueIterator<Bytes, byte[]> reverseAll() {
        return merged(inner::reverseAll, null, null, true, true);
    }

    @Override
    public <PS extends Serializer<P>, P> KeyValueIterator<Bytes, byte[]> prefixScan(
            P prefix, PS prefixKeySerializer) {
        Bytes from = Bytes.wrap(prefixKeySerializer.serialize(null, prefix));
        return merged(() -> inner.prefixScan(prefix, prefixKeySerializer), from, Ranges.after(from),
                false, false);
    }

    private KeyValueIterator<Bytes, byte[]> merged(Supplier<KeyValueIterator<Bytes, byte[]>> stored,
            Bytes from, Bytes to, boolean toIncluded, boolean backwards) {
        if (held == null || from != null && to != null && from.compareTo(to) > 0) return stored.get();
        CachedEntries.InOrder above = held.range(from, to, toIncluded, backwards);
        return new Merged<>(stored.get(), above, backwards ? Comparator.reverseOrder() : Comparator.naturalOrder(),
                above::close);
    }

    @Override
    public long approximateNumEntries() {
        return inner.approximateNumEntries();
    }

    @Override
    public boolean release() {
        return held != null && held.flush();
    }

    @Override
    public void forget() {
        if (held != null) held.clear();
    }

    @Override
    public void flush() {
        release();
        inner.flush();
    }

    @Override
    public void commit(Map<TopicPartition, Long> changelogOffsets) {
        release();
        inner.commit(changelogOffsets);
    }

    @Override
    public void close() {
        forget();
        inner.close();
    }
}
