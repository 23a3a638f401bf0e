package moldau.streams.engine.store;

import moldau.client.common.header.Headers;
import moldau.client.common.serialization.Serde;
import moldau.client.common.utils.Bytes;
import moldau.streams.kstream.Windowed;
import moldau.streams.processor.StateStore;
import moldau.streams.processor.api.Record;
import moldau.streams.query.Query;
import moldau.streams.query.TimestampedWindowKeyWithHeadersQuery;
import moldau.streams.query.TimestampedWindowRangeWithHeadersQuery;
import moldau.streams.query.WindowKeyQuery;
import moldau.streams.query.WindowRangeQuery;
import moldau.streams.state.KeyValueIterator;
import moldau.streams.state.TimestampedWindowStore;
import moldau.streams.state.TimestampedWindowStoreWithHeaders;
import moldau.streams.state.ValueAndTimestamp;
import moldau.streams.state.ValueTimestampHeaders;
import moldau.streams.state.WindowStore;
import moldau.streams.state.WindowStoreIterator;

/// The serde layer of a window store, which wraps a bytes store.
///
/// @param <E> the stored element: the value, possibly with its timestamp and headers
/// @param <V> the value
class TypedWindows<K, E, V> implements WindowStore<K, E>, TypedLifecycle.Store {
    private final long windowSizeMs;
    private final Keys<K> keys;
    private final ElementFormat<E, V> format;
    private final TypedLifecycle<WindowStore<Bytes, byte[]>> lifecycle;

    TypedWindows(WindowStore<Bytes, byte[]> inner, long windowSizeMs, Serde<K> keySerde,
            ElementFormat<E, V> format) {
        this.windowSizeMs = windowSizeMs;
        this.keys = new Keys<>(keySerde);
        this.format = format;
        this.lifecycle = new TypedLifecycle<>(WindowStore.class, inner, keys, format, this::window);
    }

    static final class Timestamped<K, V> extends TypedWindows<K, ValueAndTimestamp<V>, V>
            implements TimestampedWindowStore<K, V> {
        Timestamped(WindowStore<Bytes, byte[]> inner, long windowSizeMs, Serde<K> keySerde,
                Serde<V> valueSerde) {
            super(inner, windowSizeMs, keySerde, new ElementFormat.Timestamped<>(valueSerde));
        }
    }

    static final class WithHeaders<K, V> extends TypedWindows<K, ValueTimestampHeaders<V>, V>
            implements TimestampedWindowStoreWithHeaders<K, V> {
        WithHeaders(WindowStore<Bytes, byte[]> inner, long windowSizeMs, Serde<K> keySerde,
                Serde<V> valueSerde) {
            super(inner, windowSizeMs, keySerde, new ElementFormat.WithHeaders<>(valueSerde));
        }
    }

    @Override
    public TypedLifecycle<?> lifecycle() {
        return lifecycle;
    }

    private WindowStore<Bytes, byte[]> timed() {
        return lifecycle.timed();
    }

    private Windowed<K> window(Bytes windowKey, Headers headers) {
        return WindowKey.windowed(keys.read(WindowKey.key(windowKey.get()), headers),
                WindowKey.start(windowKey.get()), windowSizeMs);
    }

    @Override
    public void put(K key, E value, long windowStartTimestamp) {
        if (format.layout().hasHeaders()) {
            format.change(lifecycle.context(), value, headers -> {
                timed().put(keys.write(key, headers), format.write(value, headers), windowStartTimestamp);
                return null;
            });
        } else {
            timed().put(keys.write(key), format.write(value, lifecycle.context().headers()), windowStartTimestamp);
        }
    }

    @Override
    public E fetch(K key, long time) {
        return format.read(timed().fetch(keys.write(key), time));
    }

    private WindowStoreIterator<E> typed(WindowStoreIterator<byte[]> entries) {
        return new WindowIterator<>(new Mapped<>(entries, start -> start, format::read));
    }

    private KeyValueIterator<Windowed<K>, E> typed(
            KeyValueIterator<Windowed<Bytes>, byte[]> entries) {
        return format.layout().hasHeaders() ? new HeaderAwareIterator<>(entries, keys::read, format::read)
                : new Mapped<>(entries, keys::read, format::read);
    }

    @Override
    public WindowStoreIterator<E> fetch(K key, long timeFrom, long timeTo) {
        return typed(timed().fetch(keys.write(key), timeFrom, timeTo));
    }

    @Override
    public WindowStoreIterator<E> backwardFetch(K key, long timeFrom, long timeTo) {
        return typed(timed().backwardFetch(keys.write(key), timeFrom, timeTo));
    }

    @Override
    public KeyValueIterator<Windowed<K>, E> fetch(
            K keyFrom, K keyTo, long timeFrom, long timeTo) {
        return typed(timed().fetch(keys.bound(keyFrom), keys.bound(keyTo), timeFrom, timeTo));
    }

    @Override
    public KeyValueIterator<Windowed<K>, E> backwardFetch(
            K keyFrom, K keyTo, long timeFrom, long timeTo) {
        return typed(
                timed().backwardFetch(keys.bound(keyFrom), keys.bound(keyTo), timeFrom, timeTo));
    }

    @Override
    public KeyValueIterator<Windowed<K>, E> fetchAll(long timeFrom, long timeTo) {
        return typed(timed().fetchAll(timeFrom, timeTo));
    }

    @Override
    public KeyValueIterator<Windowed<K>, E> backwardFetchAll(long timeFrom, long timeTo) {
        return typed(timed().backwardFetchAll(timeFrom, timeTo));
    }

    @Override
    public KeyValueIterator<Windowed<K>, E> all() {
        return typed(timed().all());
    }

    @Override
    public KeyValueIterator<Windowed<K>, E> backwardAll() {
        return typed(timed().backwardAll());
    }

    @Override
    @SuppressWarnings("unchecked")
    public Object answer(Query<?> query, PositionedRead read) {
        return switch ((Object) query) {
            case WindowKeyQuery<?, ?> one when one.getTimeFrom().isPresent() -> {
                Bytes key = keys.write((K) one.getKey());
                var found = read.entries(() -> timed().fetch(key, one.getTimeFrom().get(), one.getTimeTo().get()));
                yield new WindowIterator<>(new Mapped<>(found, start -> start, this::answered));
            }
            case WindowRangeQuery<?, ?> range when range.getTimeFrom().isPresent() -> new Mapped<>(
                    read.entries(() -> timed().fetchAll(range.getTimeFrom().get(), range.getTimeTo().get())),
                    keys::read, this::answered);
            case TimestampedWindowKeyWithHeadersQuery<?, ?> one when format.layout() == ValueLayout.HEADERS -> {
                Bytes key = keys.write((K) one.key());
                yield records(read.entries(() -> timed().fetch(key, key, one.timeFrom().get(), one.timeTo().get())));
            }
            case TimestampedWindowRangeWithHeadersQuery<?, ?> range
                    when format.layout() == ValueLayout.HEADERS && range.timeFrom().isPresent() ->
                    records(read.entries(() -> timed().fetchAll(range.timeFrom().get(), range.timeTo().get())));
            default -> StoreQueries.UNKNOWN;
        };
    }

    /// Converts a stored value for a window query: with its timestamp if the store has one, and never with headers. As
    /// in Kafka Streams the supplier decides, so `Stores.persistentWindowStore` yields no timestamps.
    private Object answered(byte[] stored) {
        StateStore supplied = inner() instanceof Layer layer ? layer.inner() : inner();
        if (supplied instanceof DiskWindows disk && disk.isPlain()) return format.value(stored);
        return format.layout() == ValueLayout.HEADERS ? ValueAndTimestamp.make(
                format.value(stored), format.layout().timestamp(stored, -1)) : format.read(stored);
    }

    private EntryRecords<Windowed<K>, V, Windowed<Bytes>> records(
            KeyValueIterator<Windowed<Bytes>, byte[]> entries) {
        return new EntryRecords<>(entries, entry -> new Record<>(keys.read(entry.key, HeaderBytes.read(entry.value)),
                format.value(entry.value), Math.max(0, format.layout().timestamp(entry.value, -1)),
                HeaderBytes.read(entry.value)));
    }
}
