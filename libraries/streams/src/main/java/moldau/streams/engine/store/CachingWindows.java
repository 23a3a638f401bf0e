package moldau.streams.engine.store;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.function.Supplier;
import moldau.client.common.utils.Bytes;
import moldau.streams.KeyValue;
import moldau.streams.kstream.Windowed;
import moldau.streams.processor.RecordContext;
import moldau.streams.state.KeyValueIterator;
import moldau.streams.state.WindowBytesStoreSupplier;
import moldau.streams.state.WindowStore;
import moldau.streams.state.WindowStoreIterator;

/// The caching and change-logging layer of a window store. Either part can be disabled.
final class CachingWindows
        implements WindowStore<Bytes, byte[]>, CachingLifecycle.Store, StoreRewrite.Source {
    private final WindowStore<Bytes, byte[]> inner;
    private final ValueLayout layout;
    private final WindowBytesStoreSupplier traits;
    private final boolean logging;
    private final CachingLifecycle lifecycle;
    private int counter;

    CachingWindows(WindowStore<Bytes, byte[]> inner, ValueLayout layout, WindowBytesStoreSupplier traits,
            StoreBuild<?> build) {
        this.inner = inner;
        this.layout = layout;
        this.traits = traits;
        this.logging = build.loggingEnabled();
        // A store that retains duplicates never overwrites an entry, so a cache would not help.
        boolean caching = build.caching() && !traits.retainDuplicates();
        this.lifecycle =
                new CachingLifecycle(inner, layout, caching ? CachedEntries.Keyed.WINDOWS : null, this::drained);
    }

    @Override
    public WindowStore<Bytes, byte[]> inner() {
        return inner;
    }

    @Override
    public CachingLifecycle lifecycle() {
        return lifecycle;
    }

    private CachedEntries held() {
        return lifecycle.held();
    }

    private void drained(Bytes windowKey, byte[] value, RecordContext origin, CachedEntries.Below below) {
        Bytes key = WindowKey.key(windowKey.get());
        long start = WindowKey.start(windowKey.get());
        byte[] old = lifecycle.needsOld(value, below) ? inner.fetch(key, start) : null;
        if (lifecycle.cancelsOut(value, old)) return;
        write(key, value, start);
        lifecycle.forward(windowKey, value, old, origin);
    }

    private void write(Bytes key, byte[] value, long start) {
        inner.put(key, value, start);
        if (!logging) return;
        if (traits.retainDuplicates()) counter = counter + 1 & Integer.MAX_VALUE;
        byte[] windowKey = WindowKey.of(key, start, counter).get();
        // A join's store holds input records, so its changelog keeps their original headers.
        boolean isRecord = traits.retainDuplicates() && value != null && !layout.hasHeaders();
        StoreContext context = lifecycle.context();
        lifecycle.log(windowKey, value, layout.timestamp(value, context.timestamp()),
                isRecord ? context.headers() : layout.logged(value, context));
    }

    @Override
    public StoreRewrite rewrite() {
        if (!traits.retainDuplicates()) {
            return StoreRewrite.of(inner.all(), each -> {
                long start = each.key.window().start();
                logAgain(WindowKey.of(each.key.key(), start, 0), inner.fetch(each.key.key(), start));
            }, key -> inner.fetch(WindowKey.key(key), WindowKey.start(key)) == null);
        }
        // Duplicates are never changed or deleted. They need their own counters, or a restore would have them twice.
        KeyValueIterator<Bytes, byte[]> numbered = switch (inner) {
            case MemoryWindows memory -> memory.numbered();
            case DiskWindows disk -> disk.numbered();
            default -> null;
        };
        return numbered == null ? null : StoreRewrite.of(numbered, each -> logAgain(each.key, each.value), _ -> false);
    }

    private void logAgain(Bytes windowKey, byte[] stored) {
        if (stored == null) return;
        lifecycle.log(windowKey.get(), stored, layout.timestamp(stored, WindowKey.start(windowKey.get())),
                layout.logged(stored, lifecycle.context()));
    }

    @Override
    public void put(Bytes key, byte[] value, long windowStartTimestamp) {
        if (held() == null) {
            write(key, value, windowStartTimestamp);
        } else {
            held().put(WindowKey.of(key, windowStartTimestamp, 0), value, lifecycle.context().origin(),
                    CachedEntries.Below.UNKNOWN);
        }
    }

    @Override
    public byte[] fetch(Bytes key, long time) {
        if (held() == null) return inner.fetch(key, time);
        byte[] value = held().read(WindowKey.of(key, time, 0));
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

    /// Merges one key's cached and stored windows. As in all merges here, the cache is read first, so that an entry
    /// that is flushed concurrently is found in the inner store.
    private WindowStoreIterator<byte[]> merged(Supplier<WindowStoreIterator<byte[]>> stored, Bytes key,
            long timeFrom, long timeTo, boolean backwards) {
        if (held() == null) return stored.get();
        List<KeyValue<Long, byte[]>> above = changes(key, timeFrom, timeTo, backwards);
        if (above.isEmpty()) return stored.get();
        return new WindowIterator<>(new MergedIterator<>(stored.get(), above.iterator(),
                backwards ? Comparator.reverseOrder() : Comparator.naturalOrder()));
    }

    /// The cache's changes of one key, by the start of their windows.
    private List<KeyValue<Long, byte[]>> changes(Bytes key, long timeFrom, long timeTo, boolean backwards) {
        if (timeTo < Math.max(0, timeFrom)) return List.of();
        List<KeyValue<Long, byte[]>> above = new ArrayList<>();
        try (CachedEntries.InOrder range = held().range(
                WindowKey.of(key, Math.max(0, timeFrom), 0), WindowKey.of(key, timeTo, 0), true, backwards)) {
            while (range.hasNext()) {
                KeyValue<Bytes, byte[]> entry = range.next();
                byte[] bytes = entry.key.get();
                // Filter by length, because longer keys with the same prefix can sort into the range.
                if (bytes.length == key.get().length + WindowKey.SUFFIX_BYTES) {
                    above.add(new KeyValue<>(WindowKey.start(bytes), entry.value));
                }
            }
        }
        return above;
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
        if (held() == null) return stored.get();
        List<KeyValue<Windowed<Bytes>, byte[]>> above = new ArrayList<>();
        if (Ranges.isOneKey(keyFrom, keyTo)) {
            for (KeyValue<Long, byte[]> each : changes(keyFrom, timeFrom, timeTo, backwards)) {
                above.add(new KeyValue<>(WindowKey.windowed(keyFrom, each.key, traits.windowSize()), each.value));
            }
        } else {
            for (KeyValue<byte[], byte[]> entry : held().changes(
                    each -> WindowKey.start(each) >= timeFrom && WindowKey.start(each) <= timeTo)) {
                Bytes key = WindowKey.key(entry.key);
                if ((keyFrom == null || key.compareTo(keyFrom) >= 0) && (keyTo == null || key.compareTo(keyTo) <= 0)) {
                    above.add(new KeyValue<>(
                            WindowKey.windowed(key, WindowKey.start(entry.key), traits.windowSize()), entry.value));
                }
            }
        }
        if (above.isEmpty()) return stored.get();
        Comparator<Windowed<Bytes>> order =
                WindowOrders.windows(traits, persistent(), keyFrom != null);
        if (backwards) order = order.reversed();
        above.sort(Comparator.comparing(entry -> entry.key, order));
        return new MergedIterator<>(stored.get(), above.iterator(), order);
    }
}
