package moldau.streams.engine.store;

import java.util.Objects;
import moldau.client.common.header.Headers;
import moldau.client.common.serialization.Serde;
import moldau.client.common.utils.Bytes;
import moldau.streams.kstream.Windowed;
import moldau.streams.processor.StateStore;
import moldau.streams.processor.StateStoreContext;
import moldau.streams.query.PositionBound;
import moldau.streams.query.Query;
import moldau.streams.query.QueryConfig;
import moldau.streams.query.QueryResult;
import moldau.streams.query.WindowRangeQuery;
import moldau.streams.state.AggregationWithHeaders;
import moldau.streams.state.KeyValueIterator;
import moldau.streams.state.SessionStore;
import moldau.streams.state.SessionStoreWithHeaders;

/// A session store of objects over one of bytes.
///
/// @param <E> what the store has for a session
/// @param <V> the aggregate in it
class TypedSessions<K, E, V> implements SessionStore<K, E>, Layer, ValueLayout.Laid {
    private final SessionStore<Bytes, byte[]> inner;
    private final Keys<K> keys;
    private final ElementFormat<E, V> format;
    /// The inner store, as calls go to it.
    private SessionStore<Bytes, byte[]> timed;
    private StoreContext context;

    TypedSessions(SessionStore<Bytes, byte[]> inner, Serde<K> keySerde, ElementFormat<E, V> format) {
        this.inner = inner;
        this.timed = inner;
        this.keys = new Keys<>(keySerde);
        this.format = format;
    }

    static final class WithHeaders<K, V> extends TypedSessions<K, AggregationWithHeaders<V>, V>
            implements SessionStoreWithHeaders<K, V> {
        WithHeaders(SessionStore<Bytes, byte[]> inner, Serde<K> keySerde, Serde<V> valueSerde) {
            super(inner, keySerde, new ElementFormat.Aggregated<>(valueSerde));
        }
    }

    @Override
    public SessionStore<Bytes, byte[]> inner() {
        return inner;
    }

    Meaning<K, V> meaning() {
        return new Meaning<>(keys, format, key -> keys.read(SessionKey.read(key.get())));
    }

    @Override
    public ValueLayout layout() {
        return format.layout();
    }

    @Override
    public void init(StateStoreContext context, StateStore root) {
        this.context = (StoreContext) context;
        keys.init(this.context, name());
        format.init(this.context, name());
        timed = this.context.timed(SessionStore.class, inner);
        inner.init(context, root);
    }

    @Override
    public boolean listen(CacheListener<Object, Object> listener, boolean withOldValues) {
        return inner instanceof KeptSessions kept && kept.listenToBytes((key, stored, old, timestamp, headers) ->
                listener.flushed(keys.read(SessionKey.read(key.get()), format.headers(stored, headers)),
                        format.value(stored), format.value(old), timestamp, headers), withOldValues);
    }

    /// @param headers null for stores that keep none
    private Windowed<Bytes> bytes(Windowed<K> session, Headers headers) {
        Objects.requireNonNull(session, "sessionKey is null");
        return new Windowed<>(headers == null ? keys.write(session.key()) : keys.write(session.key(), headers),
                session.window());
    }

    private KeyValueIterator<Windowed<K>, E> typed(
            KeyValueIterator<Windowed<Bytes>, byte[]> entries) {
        return layout().hasHeaders() ? new HeadedEntries<>(entries, keys::read, format::read)
                : new Mapped<>(entries, keys::read, format::read);
    }

    @Override
    public void put(Windowed<K> sessionKey, E aggregate) {
        if (layout().hasHeaders()) {
            format.change(context, aggregate, headers -> {
                timed.put(bytes(sessionKey, headers), format.write(aggregate, headers));
                return null;
            });
        } else {
            timed.put(bytes(sessionKey, null), format.write(aggregate, context.headers()));
        }
    }

    @Override
    public void remove(Windowed<K> sessionKey) {
        if (layout().hasHeaders()) {
            format.change(context, null, headers -> {
                timed.remove(bytes(sessionKey, headers));
                return null;
            });
        } else {
            timed.remove(bytes(sessionKey, null));
        }
    }

    @Override
    public E fetchSession(K key, long sessionStartTime, long sessionEndTime) {
        return format.read(timed.fetchSession(keys.write(key), sessionStartTime, sessionEndTime));
    }

    @Override
    public KeyValueIterator<Windowed<K>, E> findSessions(
            K key, long earliestSessionEndTime, long latestSessionStartTime) {
        return typed(timed.findSessions(
                keys.write(key), earliestSessionEndTime, latestSessionStartTime));
    }

    @Override
    public KeyValueIterator<Windowed<K>, E> backwardFindSessions(
            K key, long earliestSessionEndTime, long latestSessionStartTime) {
        return typed(timed.backwardFindSessions(
                keys.write(key), earliestSessionEndTime, latestSessionStartTime));
    }

    @Override
    public KeyValueIterator<Windowed<K>, E> findSessions(
            K keyFrom, K keyTo, long earliestSessionEndTime, long latestSessionStartTime) {
        return typed(timed.findSessions(keys.bound(keyFrom), keys.bound(keyTo),
                earliestSessionEndTime, latestSessionStartTime));
    }

    @Override
    public KeyValueIterator<Windowed<K>, E> backwardFindSessions(
            K keyFrom, K keyTo, long earliestSessionEndTime, long latestSessionStartTime) {
        return typed(timed.backwardFindSessions(keys.bound(keyFrom), keys.bound(keyTo),
                earliestSessionEndTime, latestSessionStartTime));
    }

    @Override
    public KeyValueIterator<Windowed<K>, E> findSessions(
            long earliestSessionEndTime, long latestSessionEndTime) {
        return typed(timed.findSessions(earliestSessionEndTime, latestSessionEndTime));
    }

    @Override
    public KeyValueIterator<Windowed<K>, E> fetch(K key) {
        return typed(timed.fetch(keys.write(key)));
    }

    @Override
    public KeyValueIterator<Windowed<K>, E> backwardFetch(K key) {
        return typed(timed.backwardFetch(keys.write(key)));
    }

    @Override
    public KeyValueIterator<Windowed<K>, E> fetch(K keyFrom, K keyTo) {
        return typed(timed.fetch(keys.bound(keyFrom), keys.bound(keyTo)));
    }

    @Override
    public KeyValueIterator<Windowed<K>, E> backwardFetch(K keyFrom, K keyTo) {
        return typed(timed.backwardFetch(keys.bound(keyFrom), keys.bound(keyTo)));
    }

    @Override
    public <R> QueryResult<R> query(
            Query<R> query, PositionBound positionBound, QueryConfig config) {
        return new StoreQueries<R>(this, positionBound, config, context).answer(query, this::answer);
    }

    @SuppressWarnings("unchecked")
    private Object answer(Query<?> query) {
        return (Object) query instanceof WindowRangeQuery<?, ?> range && range.getKey().isPresent()
                ? new Mapped<>(timed.fetch(keys.write((K) range.getKey().get())),
                        keys::read, format::value)
                : StoreQueries.UNKNOWN;
    }
}
