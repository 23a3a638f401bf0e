package moldau.streams.engine.store;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import moldau.client.TopicPartition;
import moldau.client.common.utils.Bytes;
import moldau.streams.KeyValue;
import moldau.streams.kstream.Windowed;
import moldau.streams.kstream.internals.SessionWindow;
import moldau.streams.processor.RecordContext;
import moldau.streams.processor.StateStore;
import moldau.streams.processor.StateStoreContext;
import moldau.streams.state.KeyValueIterator;
import moldau.streams.state.SessionBytesStoreSupplier;
import moldau.streams.state.SessionStore;

/// Holds changes back if there is a cache, writes them to the changelog if there is one, and then
/// to the store below.
final class KeptSessions implements SessionStore<Bytes, byte[]>, Layer {
    private final SessionStore<Bytes, byte[]> inner;
    private final ValueLayout layout;
    private final SessionBytesStoreSupplier traits;
    private final boolean caching;
    private final boolean logging;
    private StoreContext context;
    private SessionIndex index;
    private CachedEntries held;
    private CacheListener<Bytes, byte[]> leaving;
    private boolean oldWanted;

    KeptSessions(SessionStore<Bytes, byte[]> inner, ValueLayout layout,
            SessionBytesStoreSupplier traits, StoreBuild<?> build) {
        this.inner = inner;
        this.layout = layout;
        this.traits = traits;
        this.caching = build.caching();
        this.logging = build.loggingEnabled();
    }

    @Override
    public SessionStore<Bytes, byte[]> inner() {
        return inner;
    }

    @Override
    public void init(StateStoreContext context, StateStore root) {
        this.context = (StoreContext) context;
        if (caching) {
            index = new SessionIndex();
            held = new CachedEntries(this.context, this::drained, inner, index);
        }
        inner.init(context, root);
    }

    /// @param listener gets keys as [SessionKey]s
    /// @return false without a cache
    boolean listenToBytes(CacheListener<Bytes, byte[]> listener, boolean withOldValues) {
        if (!caching) return false;
        leaving = listener;
        oldWanted = withOldValues;
        return true;
    }

    private void drained(Bytes sessionKey, byte[] value, RecordContext origin, CachedEntries.Below below) {
        Windowed<Bytes> session = SessionKey.read(sessionKey.get());
        RecordContext before = context.origin();
        context.origin(origin);
        try {
            boolean isKnown = below == CachedEntries.Below.PRESENT && !oldWanted && isShown(session.window().end());
            boolean oldNeeded = leaving != null && (value == null || oldWanted)
                    && !isKnown && below != CachedEntries.Below.ABSENT;
            byte[] old = oldNeeded ? inner.fetchSession(session.key(), session.window().start(),
                    session.window().end()) : null;
            // Made and merged since the last time: nobody below has heard of the session.
            if (leaving != null && value == null && old == null && !isKnown) return;
            write(session, value);
            if (leaving != null) {
                leaving.flushed(sessionKey, value, oldWanted ? old : null, layout.timestamp(value, origin.timestamp()),
                        origin.headers());
            }
        } finally {
            context.origin(before);
        }
    }

    private void write(Windowed<Bytes> session, byte[] value) {
        inner.put(session, value);
        if (logging) {
            context.log(name(), SessionKey.of(session).get(), layout.value(value),
                    context.timestamp(), layout.logged(value, context));
        }
    }

    @Override
    public void put(Windowed<Bytes> sessionKey, byte[] aggregate) {
        if (held == null) {
            write(sessionKey, aggregate);
            return;
        }
        Bytes key = SessionKey.of(sessionKey);
        if (aggregate == null && leaving != null && held.drop(key)) return;
        boolean isNew = inner instanceof DiskSessions && index.isWriter()
                && index.of(sessionKey.key()).isWhole(sessionKey.window().end());
        held.put(key, aggregate, context.origin(), isNew ? CachedEntries.Below.ABSENT : CachedEntries.Below.UNKNOWN);
    }

    /// Whether the store below still shows what ended then.
    private boolean isShown(long end) {
        return inner instanceof DiskSessions disk && disk.shows(end);
    }

    /// The sessions of a key, from the cache alone: to look below costs more than all else that is done for a
    /// record, so it is done once for as long as the cache has the key.
    private KeyValueIterator<Windowed<Bytes>, byte[]> cached(DiskSessions disk, Bytes key, long earliestEnd,
            long latestStart) {
        SessionIndex.Group group = index.of(key);
        if (!group.isWhole(earliestEnd)) {
            try (var below = disk.findSessions(key, earliestEnd, Long.MAX_VALUE)) {
                while (below.hasNext()) {
                    KeyValue<Windowed<Bytes>, byte[]> each = below.next();
                    Bytes session = SessionKey.of(each.key);
                    if (group.get(session) == null) held.copy(session, each.value);
                }
            }
            group.isWholeNow(earliestEnd);
        }
        List<KeyValue<Windowed<Bytes>, byte[]>> found = new ArrayList<>();
        for (CachedEntries.Entry each : group.entries()) {
            byte[] bytes = each.key.get();
            long end = SessionKey.end(bytes);
            if (each.value == null || end < earliestEnd || SessionKey.start(bytes) > latestStart) continue;
            if (each.isCopy() && !disk.shows(end)) continue;
            found.add(new KeyValue<>(new Windowed<>(key, new SessionWindow(SessionKey.start(bytes), end)),
                    each.value));
        }
        return new StoreEntries<>(found.iterator());
    }

    @Override
    public void remove(Windowed<Bytes> sessionKey) {
        put(sessionKey, null);
    }

    @Override
    public byte[] fetchSession(Bytes key, long sessionStartTime, long sessionEndTime) {
        if (held != null) {
            CachedEntries.Entry entry = held.read(SessionKey.of(
                    new Windowed<>(key, new SessionWindow(sessionStartTime, sessionEndTime))));
            if (entry != null) return entry.value;
        }
        return inner.fetchSession(key, sessionStartTime, sessionEndTime);
    }

    @Override
    public KeyValueIterator<Windowed<Bytes>, byte[]> findSessions(
            Bytes key, long earliestSessionEndTime, long latestSessionStartTime) {
        if (held != null && inner instanceof DiskSessions disk && index.isWriter()) {
            return cached(disk, key, earliestSessionEndTime, latestSessionStartTime);
        }
        return one(inner.findSessions(key, earliestSessionEndTime, latestSessionStartTime),
                key, earliestSessionEndTime, latestSessionStartTime, false);
    }

    @Override
    public KeyValueIterator<Windowed<Bytes>, byte[]> backwardFindSessions(
            Bytes key, long earliestSessionEndTime, long latestSessionStartTime) {
        return one(inner.backwardFindSessions(key, earliestSessionEndTime, latestSessionStartTime),
                key, earliestSessionEndTime, latestSessionStartTime, true);
    }

    @Override
    public KeyValueIterator<Windowed<Bytes>, byte[]> findSessions(
            Bytes keyFrom, Bytes keyTo, long earliestSessionEndTime, long latestSessionStartTime) {
        return merged(inner.findSessions(
                keyFrom, keyTo, earliestSessionEndTime, latestSessionStartTime), within(keyFrom,
                keyTo, earliestSessionEndTime, latestSessionStartTime),
                order(keyFrom != null, false));
    }

    @Override
    public KeyValueIterator<Windowed<Bytes>, byte[]> backwardFindSessions(
            Bytes keyFrom, Bytes keyTo, long earliestSessionEndTime, long latestSessionStartTime) {
        return merged(inner.backwardFindSessions(
                keyFrom, keyTo, earliestSessionEndTime, latestSessionStartTime), within(keyFrom,
                keyTo, earliestSessionEndTime, latestSessionStartTime),
                order(keyFrom != null, true));
    }

    @Override
    public KeyValueIterator<Windowed<Bytes>, byte[]> findSessions(
            long earliestSessionEndTime, long latestSessionEndTime) {
        return merged(inner.findSessions(earliestSessionEndTime, latestSessionEndTime),
                session -> session.window().end() >= earliestSessionEndTime
                        && session.window().end() <= latestSessionEndTime,
                order(false, false));
    }

    @Override
    public KeyValueIterator<Windowed<Bytes>, byte[]> fetch(Bytes key) {
        return one(inner.fetch(key), key, 0, Long.MAX_VALUE, false);
    }

    @Override
    public KeyValueIterator<Windowed<Bytes>, byte[]> backwardFetch(Bytes key) {
        return one(inner.backwardFetch(key), key, 0, Long.MAX_VALUE, true);
    }

    @Override
    public KeyValueIterator<Windowed<Bytes>, byte[]> fetch(Bytes keyFrom, Bytes keyTo) {
        return merged(inner.fetch(keyFrom, keyTo),
                within(keyFrom, keyTo, 0, Long.MAX_VALUE),
                order(keyFrom != null, false));
    }

    @Override
    public KeyValueIterator<Windowed<Bytes>, byte[]> backwardFetch(Bytes keyFrom, Bytes keyTo) {
        return merged(inner.backwardFetch(keyFrom, keyTo),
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

    /// One key's sessions: those held back lie together.
    private KeyValueIterator<Windowed<Bytes>, byte[]> one(
            KeyValueIterator<Windowed<Bytes>, byte[]> stored, Bytes key, long earliestEnd,
            long latestStart, boolean backwards) {
        if (held == null) return stored;
        List<Map.Entry<Bytes, CachedEntries.Entry>> above = new ArrayList<>();
        for (CachedEntries.Entry each : index.of(key).entries()) above.add(Map.entry(each.key, each));
        return merged(stored, above.iterator(),
                within(key, key, earliestEnd, latestStart), order(true, backwards));
    }

    private KeyValueIterator<Windowed<Bytes>, byte[]> merged(
            KeyValueIterator<Windowed<Bytes>, byte[]> stored,
            Predicate<Windowed<Bytes>> wanted, Comparator<Windowed<Bytes>> order) {
        return held == null ? stored
                : merged(stored, held.range(null, null, true, false), wanted, order);
    }

    private Comparator<Windowed<Bytes>> order(boolean keyed, boolean backwards) {
        Comparator<Windowed<Bytes>> order = WindowOrders.sessions(traits, persistent(), keyed);
        return backwards ? order.reversed() : order;
    }

    private KeyValueIterator<Windowed<Bytes>, byte[]> merged(
            KeyValueIterator<Windowed<Bytes>, byte[]> stored,
            Iterator<Map.Entry<Bytes, CachedEntries.Entry>> range, Predicate<Windowed<Bytes>> wanted,
            Comparator<Windowed<Bytes>> order) {
        List<KeyValue<Windowed<Bytes>, byte[]>> above = new ArrayList<>();
        while (range.hasNext()) {
            CachedEntries.Entry entry = range.next().getValue();
            Windowed<Bytes> session = SessionKey.read(entry.key.get());
            if (wanted.test(session)) above.add(new KeyValue<>(session, entry.value));
        }
        if (above.isEmpty()) return stored;
        above.sort(Comparator.comparing(entry -> entry.key, order));
        return new Merged<>(stored, above.iterator(), order);
    }

    @Override
    public boolean release() {
        return held != null && held.flush();
    }

    @Override
    public void forget() {
        if (held != null) held.clear();
    }

    @Override
    public void flush() {
        release();
        inner.flush();
    }

    @Override
    public void commit(Map<TopicPartition, Long> changelogOffsets) {
        release();
        inner.commit(changelogOffsets);
    }

    @Override
    public void close() {
        forget();
        inner.close();
    }
}
