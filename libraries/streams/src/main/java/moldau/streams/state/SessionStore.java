package moldau.streams.state;

import java.time.Instant;
import moldau.streams.kstream.Windowed;
import moldau.streams.processor.StateStore;

/// Aggregates by key and session. Old sessions leave by themselves.
public interface SessionStore<K, AGG> extends StateStore, ReadOnlySessionStore<K, AGG> {
    /// The sessions of all keys that end between both times, both included.
    default KeyValueIterator<Windowed<K>, AGG> findSessions(
            long earliestSessionEndTime, long latestSessionEndTime) {
        throw new UnsupportedOperationException(
                getClass().getName() + " does not find sessions by their ends alone.");
    }

    @Override
    default KeyValueIterator<Windowed<K>, AGG> findSessions(
            K key, Instant earliestSessionEndTime, Instant latestSessionStartTime) {
        return findSessions(key, Millis.of(earliestSessionEndTime, "earliestSessionEndTime"),
                Millis.of(latestSessionStartTime, "latestSessionStartTime"));
    }

    @Override
    default KeyValueIterator<Windowed<K>, AGG> backwardFindSessions(
            K key, Instant earliestSessionEndTime, Instant latestSessionStartTime) {
        return backwardFindSessions(
                key, Millis.of(earliestSessionEndTime, "earliestSessionEndTime"),
                Millis.of(latestSessionStartTime, "latestSessionStartTime"));
    }

    @Override
    default KeyValueIterator<Windowed<K>, AGG> findSessions(
            K keyFrom, K keyTo, Instant earliestSessionEndTime, Instant latestSessionStartTime) {
        return findSessions(keyFrom, keyTo,
                Millis.of(earliestSessionEndTime, "earliestSessionEndTime"),
                Millis.of(latestSessionStartTime, "latestSessionStartTime"));
    }

    @Override
    default KeyValueIterator<Windowed<K>, AGG> backwardFindSessions(
            K keyFrom, K keyTo, Instant earliestSessionEndTime, Instant latestSessionStartTime) {
        return backwardFindSessions(keyFrom, keyTo,
                Millis.of(earliestSessionEndTime, "earliestSessionEndTime"),
                Millis.of(latestSessionStartTime, "latestSessionStartTime"));
    }

    @Override
    default AGG fetchSession(K key, Instant sessionStartTime, Instant sessionEndTime) {
        return fetchSession(key, Millis.of(sessionStartTime, "sessionStartTime"),
                Millis.of(sessionEndTime, "sessionEndTime"));
    }

    void remove(Windowed<K> sessionKey);

    /// @param aggregate null deletes
    void put(Windowed<K> sessionKey, AGG aggregate);
}
