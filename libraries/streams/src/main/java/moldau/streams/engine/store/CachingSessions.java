package moldau.streams.engine.store;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.function.Predicate;
import java.util.function.Supplier;
import moldau.client.common.utils.Bytes;
import moldau.streams.KeyValue;
import moldau.streams.kstream.Windowed;
import moldau.streams.kstream.internals.SessionWindow;
import moldau.streams.processor.RecordContext;
import moldau.streams.state.KeyValueIterator;
import moldau.streams.state.SessionBytesStoreSupplier;
import moldau.streams.state.SessionStore;

/// The caching and change-logging layer of a session store. Either part can be disabled.
final class CachingSessions
        implements SessionStore<Bytes, byte[]>, CachingLifecycle.Store, StoreRewrite.Source {
    private final SessionStore<Bytes, byte[]> inner;
    private final ValueLayout layout;
    private final SessionBytesStoreSupplier traits;
    private final boolean logging;
    private final CachingLifecycle lifecycle;

    CachingSessions(SessionStore<Bytes, byte[]> inner, ValueLayout layout,
            SessionBytesStoreSupplier traits, StoreBuild<?> build) {
        this.inner = inner;
        this.layout = layout;
        this.traits = traits;
        this.logging = build.loggingEnabled();
        this.lifecycle = new CachingLifecycle(inner, layout, build.caching() ? CachedEntries.Keyed.SESSIONS : null,
                this::drained);
        if (!build.caching() && inner instanceof MemorySessions memory) memory.putLatestStartFirst();
    }

    @Override
    public SessionStore<Bytes, byte[]> inner() {
        return inner;
    }

    @Override
    public CachingLifecycle lifecycle() {
        return lifecycle;
    }

    private CachedEntries held() {
        return lifecycle.held();
    }

    private void drained(Bytes sessionKey, byte[] value, RecordContext origin, CachedEntries.Below below) {
        Windowed<Bytes> session = SessionKey.read(sessionKey.get());
        boolean isKnown =
                below == CachedEntries.Below.PRESENT && !lifecycle.isOldWanted() && isShown(session.window().end());
        byte[] old = !isKnown && lifecycle.needsOld(value, below)
                ? inner.fetchSession(session.key(), session.window().start(), session.window().end()) : null;
        if (!isKnown && lifecycle.cancelsOut(value, old)) return;
        write(session, value);
        lifecycle.forward(sessionKey, value, old, origin);
    }

    private void write(Windowed<Bytes> session, byte[] value) {
        inner.put(session, value);
        if (!logging) return;
        StoreContext context = lifecycle.context();
        lifecycle.log(SessionKey.of(session).get(), value, context.timestamp(), layout.logged(value, context));
    }

    @Override
    public StoreRewrite rewrite() {
        return StoreRewrite.of(inner.fetch(null, null), each -> {
            if (!(stored(each.key) instanceof byte[] value)) return;
            lifecycle.log(SessionKey.of(each.key).get(), value, each.key.window().end(),
                    layout.logged(value, lifecycle.context()));
        }, key -> stored(SessionKey.read(key)) == null);
    }

    private byte[] stored(Windowed<Bytes> session) {
        return inner.fetchSession(session.key(), session.window().start(), session.window().end());
    }

    @Override
    public void put(Windowed<Bytes> sessionKey, byte[] aggregate) {
        if (held() == null) {
            write(sessionKey, aggregate);
            return;
        }
        Bytes key = SessionKey.of(sessionKey);
        if (aggregate == null && lifecycle.hasListener() && held().drop(key)) return;
        held().put(key, aggregate, lifecycle.context().origin(),
                isAbsentBelow(sessionKey) ? CachedEntries.Below.ABSENT : CachedEntries.Below.UNKNOWN);
    }

    /// Whether an uncached session is known to be absent from the inner store. Each record replaces its key's session
    /// with a longer one, and a session that exists only in the cache can be dropped without a tombstone.
    private boolean isAbsentBelow(Windowed<Bytes> session) {
        long end = session.window().end();
        if (inner instanceof MemorySessions) {
            return inner.fetchSession(session.key(), session.window().start(), end) == null;
        }
        return inner instanceof DiskSessions
                && (held().hasAllFrom(end) || areAll(held().sessions(session.key()), end));
    }

    /// Whether a key's cached sessions include the marker that they are complete for end times from `from` on.
    private static boolean areAll(List<CachedEntries.Session> sessions, long from) {
        return !sessions.isEmpty() && sessions.getFirst().end() == SessionKey.ALL
                && Longs.at(sessions.getFirst().value(), 0) <= from;
    }

    /// Whether the inner store is on disk and still retains sessions with this end time.
    private boolean isShown(long end) {
        return inner instanceof DiskSessions disk && disk.shows(end);
    }

    /// Loads all of a key's sessions that end at or after `earliestEnd` into the cache. A range scan of the inner store
    /// costs more than the rest of a record's processing, so it is done only once while the key stays cached.
    private void copy(Bytes key, long earliestEnd) {
        try (var below = inner.findSessions(key, earliestEnd, Long.MAX_VALUE)) {
            while (below.hasNext()) {
                KeyValue<Windowed<Bytes>, byte[]> each = below.next();
                held().copy(SessionKey.of(each.key), each.value);
            }
        }
        byte[] from = new byte[Long.BYTES];
        Longs.put(from, 0, earliestEnd);
        held().copy(Bytes.wrap(SessionKey.ofAll(key.get(), key.get().length)), from);
    }

    /// Serves a key's sessions from the cache, and loads them first if needed. Returns null if the cache has no room.
    private KeyValueIterator<Windowed<Bytes>, byte[]> cached(DiskSessions disk, Bytes key, long earliestEnd,
            long latestStart) {
        List<CachedEntries.Session> sessions = held().sessions(key);
        if (!held().answersFrom(Math.max(0, earliestEnd)) && !areAll(sessions, earliestEnd)) {
            if (!held().takesCopies()) return null;
            copy(key, earliestEnd);
            sessions = held().sessions(key);
        }
        List<KeyValue<Windowed<Bytes>, byte[]>> found = new ArrayList<>(sessions.size());
        for (CachedEntries.Session each : sessions) {
            if (each.value() == null || each.end() < Math.max(0, earliestEnd) || each.start() > latestStart) continue;
            if (each.isCopy() && !disk.shows(each.end())) continue;
            found.add(new KeyValue<>(new Windowed<>(key, new SessionWindow(each.start(), each.end())), each.value()));
        }
        return new StoreEntries<>(found.iterator());
    }

    @Override
    public void remove(Windowed<Bytes> sessionKey) {
        put(sessionKey, null);
    }

    @Override
    public byte[] fetchSession(Bytes key, long sessionStartTime, long sessionEndTime) {
        if (held() != null) {
            byte[] value = held().read(SessionKey.of(
                    new Windowed<>(key, new SessionWindow(sessionStartTime, sessionEndTime))));
            if (value != CachedEntries.UNKNOWN) return value;
        }
        return inner.fetchSession(key, sessionStartTime, sessionEndTime);
    }

    @Override
    public KeyValueIterator<Windowed<Bytes>, byte[]> findSessions(
            Bytes key, long earliestSessionEndTime, long latestSessionStartTime) {
        if (held() != null && inner instanceof DiskSessions disk && lifecycle.context().isOnTaskThread()) {
            var found = cached(disk, key, earliestSessionEndTime, latestSessionStartTime);
            if (found != null) return found;
        }
        return one(() -> inner.findSessions(key, earliestSessionEndTime, latestSessionStartTime),
                key, earliestSessionEndTime, latestSessionStartTime, false);
    }

    @Override
    public KeyValueIterator<Windowed<Bytes>, byte[]> backwardFindSessions(
            Bytes key, long earliestSessionEndTime, long latestSessionStartTime) {
        return one(() -> inner.backwardFindSessions(key, earliestSessionEndTime, latestSessionStartTime),
                key, earliestSessionEndTime, latestSessionStartTime, true);
    }

    @Override
    public KeyValueIterator<Windowed<Bytes>, byte[]> findSessions(
            Bytes keyFrom, Bytes keyTo, long earliestSessionEndTime, long latestSessionStartTime) {
        return merged(() -> inner.findSessions(
                keyFrom, keyTo, earliestSessionEndTime, latestSessionStartTime), within(keyFrom,
                keyTo, earliestSessionEndTime, latestSessionStartTime),
                order(keyFrom != null, false));
    }

    @Override
    public KeyValueIterator<Windowed<Bytes>, byte[]> backwardFindSessions(
            Bytes keyFrom, Bytes keyTo, long earliestSessionEndTime, long latestSessionStartTime) {
        return merged(() -> inner.backwardFindSessions(
                keyFrom, keyTo, earliestSessionEndTime, latestSessionStartTime), within(keyFrom,
                keyTo, earliestSessionEndTime, latestSessionStartTime),
                order(keyFrom != null, true));
    }

    @Override
    public KeyValueIterator<Windowed<Bytes>, byte[]> findSessions(
            long earliestSessionEndTime, long latestSessionEndTime) {
        return merged(() -> inner.findSessions(earliestSessionEndTime, latestSessionEndTime),
                session -> session.window().end() >= earliestSessionEndTime
                        && session.window().end() <= latestSessionEndTime,
                order(false, false));
    }

    @Override
    public KeyValueIterator<Windowed<Bytes>, byte[]> fetch(Bytes key) {
        return one(() -> inner.fetch(key), key, 0, Long.MAX_VALUE, false);
    }

    @Override
    public KeyValueIterator<Windowed<Bytes>, byte[]> backwardFetch(Bytes key) {
        return one(() -> inner.backwardFetch(key), key, 0, Long.MAX_VALUE, true);
    }

    @Override
    public KeyValueIterator<Windowed<Bytes>, byte[]> fetch(Bytes keyFrom, Bytes keyTo) {
        return merged(() -> inner.fetch(keyFrom, keyTo),
                within(keyFrom, keyTo, 0, Long.MAX_VALUE),
                order(keyFrom != null, false));
    }

    @Override
    public KeyValueIterator<Windowed<Bytes>, byte[]> backwardFetch(Bytes keyFrom, Bytes keyTo) {
        return merged(() -> inner.backwardFetch(keyFrom, keyTo),
                within(keyFrom, keyTo, 0, Long.MAX_VALUE),
                order(keyFrom != null, true));
    }

    private static Predicate<Windowed<Bytes>> within(
            Bytes keyFrom, Bytes keyTo, long earliestEnd, long latestStart) {
        return session -> session.window().end() >= earliestEnd
                && session.window().start() <= latestStart
                && (keyFrom == null || session.key().compareTo(keyFrom) >= 0)
                && (keyTo == null || session.key().compareTo(keyTo) <= 0);
    }

    /// Merges one key's cached and stored sessions. As in all merges here, the cache is read first, so that an entry
    /// that is flushed concurrently is found in the inner store.
    private KeyValueIterator<Windowed<Bytes>, byte[]> one(
            Supplier<KeyValueIterator<Windowed<Bytes>, byte[]>> stored, Bytes key, long earliestEnd,
            long latestStart, boolean backwards) {
        if (held() == null) return stored.get();
        List<KeyValue<Windowed<Bytes>, byte[]>> above = new ArrayList<>();
        for (CachedEntries.Session each : held().sessions(key)) {
            if (each.isCopy() || each.end() < earliestEnd || each.start() > latestStart) continue;
            above.add(new KeyValue<>(new Windowed<>(key, new SessionWindow(each.start(), each.end())), each.value()));
        }
        return merged(stored, above, order(true, backwards));
    }

    private KeyValueIterator<Windowed<Bytes>, byte[]> merged(
            Supplier<KeyValueIterator<Windowed<Bytes>, byte[]>> stored,
            Predicate<Windowed<Bytes>> wanted, Comparator<Windowed<Bytes>> order) {
        if (held() == null) return stored.get();
        List<KeyValue<Windowed<Bytes>, byte[]>> above = new ArrayList<>();
        for (KeyValue<byte[], byte[]> each : held().changes(key -> wanted.test(SessionKey.read(key)))) {
            above.add(new KeyValue<>(SessionKey.read(each.key), each.value));
        }
        return merged(stored, above, order);
    }

    private Comparator<Windowed<Bytes>> order(boolean keyed, boolean backwards) {
        Comparator<Windowed<Bytes>> order = WindowOrders.sessions(traits, persistent(), keyed);
        return backwards ? order.reversed() : order;
    }

    private KeyValueIterator<Windowed<Bytes>, byte[]> merged(
            Supplier<KeyValueIterator<Windowed<Bytes>, byte[]>> stored,
            List<KeyValue<Windowed<Bytes>, byte[]>> above, Comparator<Windowed<Bytes>> order) {
        if (above.isEmpty()) return stored.get();
        above.sort(Comparator.comparing(entry -> entry.key, order));
        return new MergedIterator<>(stored.get(), above.iterator(), order);
    }
}
