package moldau.streams.state;

import java.time.Instant;
import moldau.streams.kstream.Windowed;
import moldau.streams.processor.StateStore;

/// A state store with an aggregate for each key and session. Sessions expire after the retention time.
public interface SessionStore<K, AGG> extends StateStore, ReadOnlySessionStore<K, AGG> {
    /// Returns the sessions of all keys that end in an inclusive time range.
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

    /// Stores a session's aggregate. A null aggregate deletes the session.
    void put(Windowed<K> sessionKey, AGG aggregate);
}
