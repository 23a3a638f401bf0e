package moldau.streams.engine.store;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import moldau.client.TopicPartition;
import moldau.client.common.utils.Bytes;
import moldau.streams.KeyValue;
import moldau.streams.kstream.Windowed;
import moldau.streams.processor.RecordContext;
import moldau.streams.processor.StateStore;
import moldau.streams.processor.StateStoreContext;
import moldau.streams.state.KeyValueIterator;
import moldau.streams.state.WindowBytesStoreSupplier;
import moldau.streams.state.WindowStore;
import moldau.streams.state.WindowStoreIterator;

/// Holds changes back if there is a cache, writes them to the changelog if there is one, and then
/// to the store below.
final class KeptWindows implements WindowStore<Bytes, byte[]>, Layer {
    private final WindowStore<Bytes, byte[]> inner;
    private final ValueLayout layout;
    private final WindowBytesStoreSupplier traits;
    private final boolean caching;
    private final boolean logging;
    private StoreContext context;
    private CachedEntries held;
    private CacheListener<Bytes, byte[]> leaving;
    private boolean oldWanted;
    private int counter;

    KeptWindows(WindowStore<Bytes, byte[]> inner, ValueLayout layout, WindowBytesStoreSupplier traits,
            StoreBuild<?> build) {
        this.inner = inner;
        this.layout = layout;
        this.traits = traits;
        // Entries that never replace each other gain nothing from waiting.
        this.caching = build.caching() && !traits.retainDuplicates();
        this.logging = build.loggingEnabled();
    }

    @Override
    public WindowStore<Bytes, byte[]> inner() {
        return inner;
    }

    @Override
    public void init(StateStoreContext context, StateStore root) {
        this.context = (StoreContext) context;
        if (caching) {
            held = new CachedEntries(this.context, name(), CachedEntries.Keyed.WINDOWS, this::drained,
                    inner instanceof DiskWindows disk ? disk::latest : () -> Long.MAX_VALUE);
        }
        inner.init(context, root);
    }

    /// @param listener gets keys as [WindowKey]s
    /// @return false without a cache
    boolean listenToBytes(CacheListener<Bytes, byte[]> listener, boolean withOldValues) {
        if (!caching) return false;
        leaving = listener;
        oldWanted = withOldValues;
        return true;
    }

    private void drained(Bytes windowKey, byte[] value, RecordContext origin, CachedEntries.Below below) {
        Bytes key = WindowKey.key(windowKey.get());
        long start = WindowKey.start(windowKey.get());
        RecordContext before = context.origin();
        context.origin(origin);
        try {
            boolean oldNeeded = leaving != null && (value == null || oldWanted);
            byte[] old = oldNeeded ? inner.fetch(key, start) : null;
            // Made and deleted since the last time: nobody below has heard of the window.
            if (leaving != null && value == null && old == null) return;
            write(key, value, start);
            if (leaving != null) {
                leaving.flushed(windowKey, value, oldWanted ? old : null, layout.timestamp(value, origin.timestamp()),
                        origin.headers());
            }
        } finally {
            context.origin(before);
        }
    }

    private void write(Bytes key, byte[] value, long start) {
        inner.put(key, value, start);
        if (!logging) return;
        if (traits.retainDuplicates()) counter = counter + 1 & Integer.MAX_VALUE;
        byte[] windowKey = WindowKey.of(key, start, counter).get();
        // The records of a join come back from the changelog with the headers that they had.
        boolean isRecord = traits.retainDuplicates() && value != null && !layout.hasHeaders();
        context.log(name(), windowKey, layout.value(value), layout.timestamp(value, context.timestamp()),
                isRecord ? context.headers() : layout.logged(value, context));
    }

    @Override
    public void put(Bytes key, byte[] value, long windowStartTimestamp) {
        if (held == null) {
            write(key, value, windowStartTimestamp);
        } else {
            held.put(WindowKey.of(key, windowStartTimestamp, 0), value, context.origin(), CachedEntries.Below.UNKNOWN);
        }
    }

    @Override
    public byte[] fetch(Bytes key, long time) {
        if (held == null) return inner.fetch(key, time);
        byte[] value = held.read(WindowKey.of(key, time, 0));
        return value != CachedEntries.UNKNOWN ? value : inner.fetch(key, time);
    }

    @Override
    public WindowStoreIterator<byte[]> fetch(Bytes key, long timeFrom, long timeTo) {
        return merged(() -> inner.fetch(key, timeFrom, timeTo), key, timeFrom, timeTo, false);
    }

    @Override
    public WindowStoreIterator<byte[]> backwardFetch(Bytes key, long timeFrom, long timeTo) {
        return merged(() -> inner.backwardFetch(key, timeFrom, timeTo), key, timeFrom, timeTo, true);
    }

    /// The cache is read first, here and below: a change that goes on meanwhile is in the store by then.
    private WindowStoreIterator<byte[]> merged(Supplier<WindowStoreIterator<byte[]>> stored, Bytes key,
            long timeFrom, long timeTo, boolean backwards) {
        if (held == null || timeTo < timeFrom) return stored.get();
        List<KeyValue<Long, byte[]>> above = new ArrayList<>();
        try (CachedEntries.InOrder range = held.range(
                WindowKey.of(key, Math.max(0, timeFrom), 0), WindowKey.of(key, timeTo, 0), true, backwards)) {
            while (range.hasNext()) {
                KeyValue<Bytes, byte[]> entry = range.next();
                byte[] bytes = entry.key.get();
                // Longer keys may lie between.
                if (bytes.length == key.get().length + WindowKey.SUFFIX_BYTES) {
                    above.add(new KeyValue<>(WindowKey.start(bytes), entry.value));
                }
            }
        }
        if (above.isEmpty()) return stored.get();
        return new Starts<>(new Merged<>(stored.get(), above.iterator(),
                backwards ? Comparator.reverseOrder() : Comparator.naturalOrder()));
    }

    @Override
    public KeyValueIterator<Windowed<Bytes>, byte[]> fetch(
            Bytes keyFrom, Bytes keyTo, long timeFrom, long timeTo) {
        return merged(() -> inner.fetch(keyFrom, keyTo, timeFrom, timeTo), keyFrom, keyTo,
                timeFrom, timeTo, false);
    }

    @Override
    public KeyValueIterator<Windowed<Bytes>, byte[]> backwardFetch(
            Bytes keyFrom, Bytes keyTo, long timeFrom, long timeTo) {
        return merged(() -> inner.backwardFetch(keyFrom, keyTo, timeFrom, timeTo), keyFrom, keyTo,
                timeFrom, timeTo, true);
    }

    @Override
    public KeyValueIterator<Windowed<Bytes>, byte[]> fetchAll(long timeFrom, long timeTo) {
        return merged(() -> inner.fetchAll(timeFrom, timeTo), null, null, timeFrom, timeTo, false);
    }

    @Override
    public KeyValueIterator<Windowed<Bytes>, byte[]> backwardFetchAll(long timeFrom, long timeTo) {
        return merged(() -> inner.backwardFetchAll(timeFrom, timeTo), null, null, timeFrom, timeTo, true);
    }

    @Override
    public KeyValueIterator<Windowed<Bytes>, byte[]> all() {
        return merged(inner::all, null, null, 0, Long.MAX_VALUE, false);
    }

    @Override
    public KeyValueIterator<Windowed<Bytes>, byte[]> backwardAll() {
        return merged(inner::backwardAll, null, null, 0, Long.MAX_VALUE, true);
    }

    private KeyValueIterator<Windowed<Bytes>, byte[]> merged(
            Supplier<KeyValueIterator<Windowed<Bytes>, byte[]>> stored, Bytes keyFrom, Bytes keyTo,
            long timeFrom, long timeTo, boolean backwards) {
        if (held == null) return stored.get();
        List<KeyValue<Windowed<Bytes>, byte[]>> above = new ArrayList<>();
        for (KeyValue<byte[], byte[]> entry : held.changes(
                each -> WindowKey.start(each) >= timeFrom && WindowKey.start(each) <= timeTo)) {
            Bytes key = WindowKey.key(entry.key);
            if ((keyFrom == null || key.compareTo(keyFrom) >= 0) && (keyTo == null || key.compareTo(keyTo) <= 0)) {
                above.add(new KeyValue<>(
                        WindowKey.windowed(key, WindowKey.start(entry.key), traits.windowSize()), entry.value));
            }
        }
        if (above.isEmpty()) return stored.get();
        Comparator<Windowed<Bytes>> order =
                WindowOrders.windows(traits, persistent(), keyFrom != null);
        if (backwards) order = order.reversed();
        above.sort(Comparator.comparing(entry -> entry.key, order));
        return new Merged<>(stored.get(), above.iterator(), order);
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
