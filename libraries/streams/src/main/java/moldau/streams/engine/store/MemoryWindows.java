package moldau.streams.engine.store;

import java.util.Collections;
import java.util.List;
import java.util.Objects;
import moldau.client.common.utils.Bytes;
import moldau.streams.KeyValue;
import moldau.streams.kstream.Windowed;
import moldau.streams.processor.StateStore;
import moldau.streams.processor.StateStoreContext;
import moldau.streams.state.KeyValueIterator;
import moldau.streams.state.WindowStore;
import moldau.streams.state.WindowStoreIterator;

/// An in-memory window bytes store.
final class MemoryWindows implements WindowStore<Bytes, byte[]>, DelegatingStore {
    private final long windowSizeMs;
    private final boolean duplicates;
    private final Timelines entries;
    private final MemoryLifecycle lifecycle;
    private int counter;

    /// @param duplicates whether a key may have several entries at one time
    MemoryWindows(String name, long retentionMs, long windowSizeMs, boolean duplicates) {
        this.windowSizeMs = windowSizeMs;
        this.duplicates = duplicates;
        this.entries = new Timelines(retentionMs);
        this.lifecycle = new MemoryLifecycle(name, entries::clear);
    }

    @Override
    public StateStore lifecycle() {
        return lifecycle;
    }

    @Override
    public void init(StateStoreContext context, StateStore root) {
        lifecycle.init(context, root);
        context.register(root, (key, value) -> {
            long start = WindowKey.start(key);
            if (entries.observe(start)) {
                entries.put(WindowKey.key(key), start, WindowKey.counter(key), value);
            }
        });
    }

    @Override
    public void put(Bytes key, byte[] value, long windowStartTimestamp) {
        synchronized (lifecycle.progress()) {
            // Count every call, as the changelog's keys do.
            if (duplicates) counter = counter + 1 & Integer.MAX_VALUE;
            if (!entries.observe(windowStartTimestamp)) {
                lifecycle.expired();
            } else if (value != null || !duplicates) {
                entries.put(key, windowStartTimestamp, counter, value);
            }
            lifecycle.advance();
        }
    }

    /// All entries, under the keys that the changelog has for them.
    KeyValueIterator<Bytes, byte[]> numbered() {
        return new StoreEntries<>(entries.between(null, null, 0, Long.MAX_VALUE).stream()
                .map(each -> new KeyValue<>(WindowKey.of(each.key(), each.first(), (int) each.second()), each.value()))
                .iterator());
    }

    @Override
    public byte[] fetch(Bytes key, long time) {
        Objects.requireNonNull(key, "key is null");
        if (!duplicates) return entries.get(key, time, 0);
        Timeline.Part part = entries.part(key, time, time);
        return part == null || part.values().length == 0 ? null : part.values()[0];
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
        Timeline.Part part = timeTo < timeFrom ? null : entries.part(key, timeFrom, timeTo);
        return part == null ? WindowValues.NONE
                : new WindowValues(part.firsts(), part.values(), backwards);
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
        if (Ranges.isOneKey(keyFrom, keyTo)) {
            return new Mapped<>(fetch(keyFrom, Math.max(0, timeFrom), timeTo, backwards),
                    start -> WindowKey.windowed(keyFrom, start, windowSizeMs), value -> value);
        }
        List<Timelines.Entry> found = entries.between(keyFrom, keyTo, timeFrom, timeTo);
        return new StoreEntries<>((backwards ? found.reversed() : found).stream()
                .map(entry -> new KeyValue<>(WindowKey.windowed(
                        entry.key(), entry.first(), windowSizeMs), entry.value()))
                .iterator());
    }
}
