package moldau.streams.engine.store;

import java.util.Collections;
import java.util.Objects;
import moldau.client.common.utils.Bytes;
import moldau.streams.kstream.Windowed;
import moldau.streams.processor.StateStore;
import moldau.streams.processor.StateStoreContext;
import moldau.streams.state.KeyValueIterator;
import moldau.streams.state.WindowStore;
import moldau.streams.state.WindowStoreIterator;

/// A segmented window bytes store in RocksDB. Keys are `key, i64 start, i32 counter`, or time-ordered as in
/// [TimeFirst].
final class DiskWindows implements WindowStore<Bytes, byte[]>, DelegatingStore {
    private final Supplied.Windows traits;
    private final boolean byTime;
    private final DiskSegments segments;
    private final DiskLifecycle lifecycle;
    private int counter;

    DiskWindows(Supplied.Windows traits) {
        this.traits = traits;
        this.byTime = traits.order() != Supplied.Order.BY_KEY;
        this.segments = new DiskSegments(traits.name(), traits.retentionPeriod(), traits.segmentIntervalMs(),
                traits.order(), byTime || traits.showsLast());
        this.lifecycle = new DiskLifecycle(traits.name(), segments,
                root -> byTime ? DiskValues.unchanged(ValueLayout.PLAIN) : DiskValues.of(traits.layout(), root));
    }

    /// Whether its supplier makes stores without timestamps.
    boolean isPlain() {
        return traits.layout() == ValueLayout.PLAIN;
    }

    @Override
    public StateStore lifecycle() {
        return lifecycle;
    }

    @Override
    public void init(StateStoreContext context, StateStore root) {
        lifecycle.init(context, root);
        context.register(root, new SegmentRestore(segments, WindowKey::start,
                (segment, each) -> put(segment, Bytes.wrap(each.key), each.value)));
    }

    /// @param logged the key in the changelog's format
    private void put(DiskDatabase segment, Bytes logged, byte[] value) {
        if (!byTime) {
            segment.put(logged.get(), value);
            return;
        }
        byte[] bytes = logged.get();
        segment.put(TimeFirst.window(WindowKey.key(bytes), WindowKey.start(bytes),
                WindowKey.counter(bytes)), value);
        if (traits.order() == Supplied.Order.BY_TIME_AND_KEY) {
            segment.put(TimeFirst.index(logged), value == null ? null : TimeFirst.NO_VALUE);
        }
    }

    @Override
    public void put(Bytes key, byte[] value, long windowStartTimestamp) {
        if (traits.retainDuplicates()) {
            // Count every call, as the changelog's keys do, so that restoring an entry again overwrites it.
            counter = counter + 1 & Integer.MAX_VALUE;
            if (value == null) return;
        }
        synchronized (lifecycle.progress()) {
            DiskDatabase segment = segments.at(windowStartTimestamp);
            if (segment == null) lifecycle.expired();
            else put(segment, WindowKey.of(key, windowStartTimestamp, counter), value);
            lifecycle.advance();
        }
    }

    /// Returns an upper bound for the start times of the stored windows.
    long latest() {
        return segments.latest();
    }

    /// All entries, under the keys that the changelog has for them. Null if the store is ordered by time.
    KeyValueIterator<Bytes, byte[]> numbered() {
        return byTime ? null : segments.range(segments.live(), Long.MAX_VALUE, null, null, false);
    }

    @Override
    public byte[] fetch(Bytes key, long time) {
        Objects.requireNonNull(key, "key is null");
        DiskDatabase segment = segments.find(time);
        if (segment == null) return null;
        if (byTime) return segment.get(TimeFirst.window(key, time, 0));
        if (!traits.retainDuplicates()) return segment.get(WindowKey.of(key, time, 0).get());
        try (WindowStoreIterator<byte[]> all = fetch(key, time, time)) {
            return all.hasNext() ? all.next().value : null;
        }
    }

    @Override
    public WindowStoreIterator<byte[]> fetch(Bytes key, long timeFrom, long timeTo) {
        return fetch(key, timeFrom, timeTo, false);
    }

    @Override
    public WindowStoreIterator<byte[]> backwardFetch(Bytes key, long timeFrom, long timeTo) {
        return fetch(key, timeFrom, timeTo, true);
    }

    private WindowStoreIterator<byte[]> fetch(
            Bytes key, long timeFrom, long timeTo, boolean backwards) {
        Objects.requireNonNull(key, "key is null");
        long from = Math.max(Math.max(timeFrom, segments.live()), 0);
        if (timeTo < from) return WindowValues.NONE;
        if (traits.order() == Supplied.Order.BY_TIME) {
            return new WindowIterator<>(new Mapped<>(between(key, key, from, timeTo, backwards),
                    each -> each.window().start(), value -> value));
        }
        if (byTime) return indexed(key, from, timeTo, backwards);
        int length = key.get().length + WindowKey.SUFFIX_BYTES;
        KeyValueIterator<Bytes, byte[]> found = segments.range(from, timeTo,
                WindowKey.of(key, from, 0).get(),
                WindowKey.of(key, timeTo, Integer.MAX_VALUE).get(), backwards);
        // Filter by length, because longer keys with the same prefix can sort into the range.
        return new WindowIterator<>(new Mapped<>(
                new FilteredIterator<>(found, each -> each.get().length == length),
                each -> WindowKey.start(each.get()), value -> value));
    }

    private WindowStoreIterator<byte[]> indexed(
            Bytes key, long from, long to, boolean backwards) {
        int length = 1 + key.get().length + WindowKey.SUFFIX_BYTES;
        KeyValueIterator<Bytes, byte[]> found = segments.range(from, to,
                TimeFirst.index(WindowKey.of(key, from, 0)),
                TimeFirst.index(WindowKey.of(key, to, Integer.MAX_VALUE)), backwards);
        return new WindowIterator<>(new IndexLookupIterator<>(
                new FilteredIterator<>(found, each -> each.get().length == length),
                each -> WindowKey.start(TimeFirst.logged(each)), start -> fetch(key, start)));
    }

    @Override
    public KeyValueIterator<Windowed<Bytes>, byte[]> fetch(
            Bytes keyFrom, Bytes keyTo, long timeFrom, long timeTo) {
        return between(keyFrom, keyTo, timeFrom, timeTo, false);
    }

    @Override
    public KeyValueIterator<Windowed<Bytes>, byte[]> backwardFetch(
            Bytes keyFrom, Bytes keyTo, long timeFrom, long timeTo) {
        return between(keyFrom, keyTo, timeFrom, timeTo, true);
    }

    @Override
    public KeyValueIterator<Windowed<Bytes>, byte[]> fetchAll(long timeFrom, long timeTo) {
        return between(null, null, timeFrom, timeTo, false);
    }

    @Override
    public KeyValueIterator<Windowed<Bytes>, byte[]> backwardFetchAll(long timeFrom, long timeTo) {
        return between(null, null, timeFrom, timeTo, true);
    }

    @Override
    public KeyValueIterator<Windowed<Bytes>, byte[]> all() {
        return between(null, null, 0, Long.MAX_VALUE, false);
    }

    @Override
    public KeyValueIterator<Windowed<Bytes>, byte[]> backwardAll() {
        return between(null, null, 0, Long.MAX_VALUE, true);
    }

    private KeyValueIterator<Windowed<Bytes>, byte[]> between(
            Bytes keyFrom, Bytes keyTo, long timeFrom, long timeTo, boolean backwards) {
        if (Ranges.isEmpty(keyFrom, keyTo)) return new StoreEntries<>(Collections.emptyIterator());
        if (Ranges.isOneKey(keyFrom, keyTo) && traits.order() != Supplied.Order.BY_TIME) {
            return new Mapped<>(fetch(keyFrom, timeFrom, timeTo, backwards),
                    start -> WindowKey.windowed(keyFrom, start, traits.windowSize()), value -> value);
        }
        long from = Math.max(timeFrom, segments.live());
        KeyValueIterator<Windowed<Bytes>, byte[]> found = !byTime
                ? new Mapped<>(segments.range(from, timeTo, keyFrom == null ? null : keyFrom.get(),
                        null, backwards), this::byKey, value -> value)
                : traits.order() == Supplied.Order.BY_TIME_AND_KEY && keyFrom != null
                ? new IndexLookupIterator<>(segments.range(
                        from, timeTo, TimeFirst.index(keyFrom), null, backwards),
                        each -> byKey(Bytes.wrap(TimeFirst.logged(each))),
                        each -> fetch(each.key(), each.window().start()))
                : new Mapped<>(segments.range(from, timeTo, TimeFirst.from(Math.max(from, 0)),
                        TimeFirst.after(timeTo), backwards),
                        each -> TimeFirst.window(each, traits.windowSize()), value -> value);
        return new FilteredIterator<>(found, each -> {
            long start = each.window().start();
            return start >= from && start <= timeTo
                    && (keyFrom == null || each.key().compareTo(keyFrom) >= 0)
                    && (keyTo == null || each.key().compareTo(keyTo) <= 0);
        });
    }

    private Windowed<Bytes> byKey(Bytes logged) {
        return WindowKey.windowed(WindowKey.key(logged.get()), WindowKey.start(logged.get()),
                traits.windowSize());
    }
}
