package moldau.streams.engine.store;

import java.util.Comparator;
import java.util.List;
import java.util.function.Supplier;
import moldau.client.common.serialization.Serializer;
import moldau.client.common.utils.Bytes;
import moldau.streams.KeyValue;
import moldau.streams.processor.RecordContext;
import moldau.streams.processor.StateStore;
import moldau.streams.processor.StateStoreContext;
import moldau.streams.state.KeyValueIterator;
import moldau.streams.state.KeyValueStore;

/// The caching and change-logging layer of a key-value store. Either part can be disabled.
final class CachingKeyValues
        implements KeyValueStore<Bytes, byte[]>, CachingLifecycle.Store, StoreRewrite.Source {
    private final KeyValueStore<Bytes, byte[]> inner;
    private final ValueLayout layout;
    private final boolean logging;
    private final CachingLifecycle lifecycle;

    CachingKeyValues(KeyValueStore<Bytes, byte[]> inner, ValueLayout layout, StoreBuild<?> build) {
        this.inner = inner;
        this.layout = layout;
        this.logging = build.loggingEnabled();
        this.lifecycle = new CachingLifecycle(inner, layout, build.caching() ? CachedEntries.Keyed.PLAIN : null,
                this::drained);
    }

    @Override
    public KeyValueStore<Bytes, byte[]> inner() {
        return inner;
    }

    @Override
    public void init(StateStoreContext context, StateStore root) {
        lifecycle.init(context, root);
        if (logging && inner instanceof LruKeyValues recent) {
            recent.onForgotten(key -> log(key, null));
        }
    }

    @Override
    public CachingLifecycle lifecycle() {
        return lifecycle;
    }

    private CachedEntries held() {
        return lifecycle.held();
    }

    private void drained(Bytes key, byte[] value, RecordContext origin, CachedEntries.Below below) {
        byte[] old = lifecycle.needsOld(value, below) ? inner.get(key) : null;
        if (lifecycle.cancelsOut(value, old)) return;
        write(key, value);
        lifecycle.forward(key, value, old, origin);
    }

    private void write(Bytes key, byte[] value) {
        inner.put(key, value);
        log(key, value);
    }

    private void log(Bytes key, byte[] stored) {
        if (!logging) return;
        StoreContext context = lifecycle.context();
        lifecycle.log(key.get(), stored, layout.timestamp(stored, context.timestamp()), layout.logged(stored, context));
    }

    @Override
    public StoreRewrite rewrite() {
        return StoreRewrite.of(inner.all(), each -> {
            if (inner.get(each.key) instanceof byte[] stored) log(each.key, stored);
        }, key -> inner.get(Bytes.wrap(key)) == null);
    }

    @Override
    public void put(Bytes key, byte[] value) {
        if (held() == null) write(key, value);
        else held().put(key, value, lifecycle.context().origin(), CachedEntries.Below.UNKNOWN);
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
        if (held() == null) {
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
        if (held() == null) return inner.get(key);
        byte[] value = held().read(key);
        if (value != CachedEntries.UNKNOWN) return value;
        value = inner.get(key);
        if (inner instanceof DiskKeyValues && lifecycle.context().isOnTaskThread() && held().takesCopies()) {
            held().copy(key, value);
        }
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
        if (held() == null || from != null && to != null && from.compareTo(to) > 0) return stored.get();
        CachedEntries.InOrder above = held().range(from, to, toIncluded, backwards);
        return new MergedIterator<>(stored.get(), above,
                backwards ? Comparator.reverseOrder() : Comparator.naturalOrder(), above::close);
    }

    @Override
    public long approximateNumEntries() {
        return inner.approximateNumEntries();
    }
}
