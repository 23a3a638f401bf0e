package moldau.streams.engine.store;

import java.util.Objects;
import moldau.client.common.header.Headers;
import moldau.client.common.serialization.Serde;
import moldau.client.common.utils.Bytes;
import moldau.streams.kstream.Windowed;
import moldau.streams.query.Query;
import moldau.streams.query.WindowRangeQuery;
import moldau.streams.state.AggregationWithHeaders;
import moldau.streams.state.KeyValueIterator;
import moldau.streams.state.SessionStore;
import moldau.streams.state.SessionStoreWithHeaders;

/// The serde layer of a session store, which wraps a bytes store.
///
/// @param <E> the stored element: the aggregate, possibly with its headers
/// @param <V> the aggregate
class TypedSessions<K, E, V> implements SessionStore<K, E>, TypedLifecycle.Store {
    private final Keys<K> keys;
    private final ElementFormat<E, V> format;
    private final TypedLifecycle<SessionStore<Bytes, byte[]>> lifecycle;

    TypedSessions(SessionStore<Bytes, byte[]> inner, Serde<K> keySerde, ElementFormat<E, V> format) {
        this.keys = new Keys<>(keySerde);
        this.format = format;
        this.lifecycle = new TypedLifecycle<>(SessionStore.class, inner, keys, format,
                (key, headers) -> keys.read(SessionKey.read(key.get()), headers));
    }

    static final class WithHeaders<K, V> extends TypedSessions<K, AggregationWithHeaders<V>, V>
            implements SessionStoreWithHeaders<K, V> {
        WithHeaders(SessionStore<Bytes, byte[]> inner, Serde<K> keySerde, Serde<V> valueSerde) {
            super(inner, keySerde, new ElementFormat.Aggregated<>(valueSerde));
        }
    }

    @Override
    public TypedLifecycle<?> lifecycle() {
        return lifecycle;
    }

    private SessionStore<Bytes, byte[]> timed() {
        return lifecycle.timed();
    }

    /// @param headers null for stores that keep none
    private Windowed<Bytes> bytes(Windowed<K> session, Headers headers) {
        Objects.requireNonNull(session, "sessionKey is null");
        return new Windowed<>(headers == null ? keys.write(session.key()) : keys.write(session.key(), headers),
                session.window());
    }

    private KeyValueIterator<Windowed<K>, E> typed(
            KeyValueIterator<Windowed<Bytes>, byte[]> entries) {
        return format.layout().hasHeaders() ? new HeaderAwareIterator<>(entries, keys::read, format::read)
                : new Mapped<>(entries, keys::read, format::read);
    }

    @Override
    public void put(Windowed<K> sessionKey, E aggregate) {
        if (format.layout().hasHeaders()) {
            format.change(lifecycle.context(), aggregate, headers -> {
                timed().put(bytes(sessionKey, headers), format.write(aggregate, headers));
                return null;
            });
        } else {
            timed().put(bytes(sessionKey, null), format.write(aggregate, lifecycle.context().headers()));
        }
    }

    @Override
    public void remove(Windowed<K> sessionKey) {
        if (format.layout().hasHeaders()) {
            format.change(lifecycle.context(), null, headers -> {
                timed().remove(bytes(sessionKey, headers));
                return null;
            });
        } else {
            timed().remove(bytes(sessionKey, null));
        }
    }

    @Override
    public E fetchSession(K key, long sessionStartTime, long sessionEndTime) {
        return format.read(timed().fetchSession(keys.write(key), sessionStartTime, sessionEndTime));
    }

    @Override
    public KeyValueIterator<Windowed<K>, E> findSessions(
            K key, long earliestSessionEndTime, long latestSessionStartTime) {
        return typed(timed().findSessions(
                keys.write(key), earliestSessionEndTime, latestSessionStartTime));
    }

    @Override
    public KeyValueIterator<Windowed<K>, E> backwardFindSessions(
            K key, long earliestSessionEndTime, long latestSessionStartTime) {
        return typed(timed().backwardFindSessions(
                keys.write(key), earliestSessionEndTime, latestSessionStartTime));
    }

    @Override
    public KeyValueIterator<Windowed<K>, E> findSessions(
            K keyFrom, K keyTo, long earliestSessionEndTime, long latestSessionStartTime) {
        return typed(timed().findSessions(keys.bound(keyFrom), keys.bound(keyTo),
                earliestSessionEndTime, latestSessionStartTime));
    }

    @Override
    public KeyValueIterator<Windowed<K>, E> backwardFindSessions(
            K keyFrom, K keyTo, long earliestSessionEndTime, long latestSessionStartTime) {
        return typed(timed().backwardFindSessions(keys.bound(keyFrom), keys.bound(keyTo),
                earliestSessionEndTime, latestSessionStartTime));
    }

    @Override
    public KeyValueIterator<Windowed<K>, E> findSessions(
            long earliestSessionEndTime, long latestSessionEndTime) {
        return typed(timed().findSessions(earliestSessionEndTime, latestSessionEndTime));
    }

    @Override
    public KeyValueIterator<Windowed<K>, E> fetch(K key) {
        return typed(timed().fetch(keys.write(key)));
    }

    @Override
    public KeyValueIterator<Windowed<K>, E> backwardFetch(K key) {
        return typed(timed().backwardFetch(keys.write(key)));
    }

    @Override
    public KeyValueIterator<Windowed<K>, E> fetch(K keyFrom, K keyTo) {
        return typed(timed().fetch(keys.bound(keyFrom), keys.bound(keyTo)));
    }

    @Override
    public KeyValueIterator<Windowed<K>, E> backwardFetch(K keyFrom, K keyTo) {
        return typed(timed().backwardFetch(keys.bound(keyFrom), keys.bound(keyTo)));
    }

    @Override
    @SuppressWarnings("unchecked")
    public Object answer(Query<?> query, PositionedRead read) {
        if (!((Object) query instanceof WindowRangeQuery<?, ?> range) || range.getKey().isEmpty()) {
            return StoreQueries.UNKNOWN;
        }
        Bytes key = keys.write((K) range.getKey().get());
        return new Mapped<>(read.entries(() -> timed().fetch(key)), keys::read, format::value);
    }
}
