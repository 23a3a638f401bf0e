package moldau.streams.engine.store;

import java.time.Instant;
import java.util.function.Function;
import moldau.client.common.IsolationLevel;
import moldau.streams.kstream.Windowed;
import moldau.streams.state.KeyValueIterator;
import moldau.streams.state.QueryableStoreType;
import moldau.streams.state.ReadOnlySessionStore;
import moldau.streams.state.internals.StateStoreProvider;

/// The interactive-query view of a session store, across all its local partitions.
public final class SessionsView<K, V> implements ReadOnlySessionStore<K, V> {
    private final Partitions<ReadOnlySessionStore<K, ?>> partitions;
    private final Elements elements;

    public SessionsView(StateStoreProvider provider, String name, QueryableStoreType<?> type,
            Elements elements) {
        this.partitions = new Partitions<>(provider, name, type);
        this.elements = elements;
    }

    private KeyValueIterator<Windowed<K>, V> all(
            Function<ReadOnlySessionStore<K, ?>, KeyValueIterator<Windowed<K>, ?>> ask) {
        return partitions.chained(ask, elements);
    }

    @Override
    public KeyValueIterator<Windowed<K>, V> findSessions(
            K key, long earliestSessionEndTime, long latestSessionStartTime) {
        return all(store -> store.findSessions(
                key, earliestSessionEndTime, latestSessionStartTime));
    }

    @Override
    public KeyValueIterator<Windowed<K>, V> findSessions(
            K key, Instant earliestSessionEndTime, Instant latestSessionStartTime) {
        return all(store -> store.findSessions(
                key, earliestSessionEndTime, latestSessionStartTime));
    }

    @Override
    public KeyValueIterator<Windowed<K>, V> backwardFindSessions(
            K key, long earliestSessionEndTime, long latestSessionStartTime) {
        return all(store -> store.backwardFindSessions(
                key, earliestSessionEndTime, latestSessionStartTime));
    }

    @Override
    public KeyValueIterator<Windowed<K>, V> backwardFindSessions(
            K key, Instant earliestSessionEndTime, Instant latestSessionStartTime) {
        return all(store -> store.backwardFindSessions(
                key, earliestSessionEndTime, latestSessionStartTime));
    }

    @Override
    public KeyValueIterator<Windowed<K>, V> findSessions(
            K keyFrom, K keyTo, long earliestSessionEndTime, long latestSessionStartTime) {
        return all(store -> store.findSessions(
                keyFrom, keyTo, earliestSessionEndTime, latestSessionStartTime));
    }

    @Override
    public KeyValueIterator<Windowed<K>, V> findSessions(
            K keyFrom, K keyTo, Instant earliestSessionEndTime, Instant latestSessionStartTime) {
        return all(store -> store.findSessions(
                keyFrom, keyTo, earliestSessionEndTime, latestSessionStartTime));
    }

    @Override
    public KeyValueIterator<Windowed<K>, V> backwardFindSessions(
            K keyFrom, K keyTo, long earliestSessionEndTime, long latestSessionStartTime) {
        return all(store -> store.backwardFindSessions(
                keyFrom, keyTo, earliestSessionEndTime, latestSessionStartTime));
    }

    @Override
    public KeyValueIterator<Windowed<K>, V> backwardFindSessions(
            K keyFrom, K keyTo, Instant earliestSessionEndTime, Instant latestSessionStartTime) {
        return all(store -> store.backwardFindSessions(
                keyFrom, keyTo, earliestSessionEndTime, latestSessionStartTime));
    }

    @Override
    public V fetchSession(K key, long sessionStartTime, long sessionEndTime) {
        return elements.view(partitions.first(
                store -> store.fetchSession(key, sessionStartTime, sessionEndTime)));
    }

    @Override
    public V fetchSession(K key, Instant sessionStartTime, Instant sessionEndTime) {
        return elements.view(partitions.first(
                store -> store.fetchSession(key, sessionStartTime, sessionEndTime)));
    }

    @Override
    public KeyValueIterator<Windowed<K>, V> fetch(K key) {
        return all(store -> store.fetch(key));
    }

    @Override
    public KeyValueIterator<Windowed<K>, V> backwardFetch(K key) {
        return all(store -> store.backwardFetch(key));
    }

    @Override
    public KeyValueIterator<Windowed<K>, V> fetch(K keyFrom, K keyTo) {
        return all(store -> store.fetch(keyFrom, keyTo));
    }

    @Override
    public KeyValueIterator<Windowed<K>, V> backwardFetch(K keyFrom, K keyTo) {
        return all(store -> store.backwardFetch(keyFrom, keyTo));
    }

    @Override
    public ReadOnlySessionStore<K, V> readOnly(IsolationLevel isolationLevel) {
        return CommittedReads.<ReadOnlySessionStore<K, V>>view(isolationLevel, ReadOnlySessionStore.class, this);
    }
}
