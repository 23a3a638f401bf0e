package moldau.streams.engine.store;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import moldau.client.common.utils.Bytes;
import moldau.streams.KeyValue;
import moldau.streams.kstream.Windowed;
import moldau.streams.kstream.internals.SessionWindow;
import moldau.streams.processor.StateStore;
import moldau.streams.processor.StateStoreContext;
import moldau.streams.state.KeyValueIterator;
import moldau.streams.state.SessionStore;

/// An in-memory session bytes store.
final class MemorySessions implements SessionStore<Bytes, byte[]>, DelegatingStore {
    private final Timelines entries;
    private final MemoryLifecycle lifecycle;
    /// Starts are stored with this sign, which orders the sessions of a key that have the same end.
    private int startSign = 1;

    MemorySessions(String name, long retentionMs) {
        this.entries = new Timelines(retentionMs);
        this.lifecycle = new MemoryLifecycle(name, entries::clear);
    }

    /// Orders sessions with the same end as Kafka Streams does without a cache. The store must still be empty.
    void putLatestStartFirst() {
        startSign = -1;
    }

    @Override
    public StateStore lifecycle() {
        return lifecycle;
    }

    @Override
    public void init(StateStoreContext context, StateStore root) {
        lifecycle.init(context, root);
        context.register(root, (key, value) -> set(SessionKey.read(key), value));
    }

    private boolean set(Windowed<Bytes> session, byte[] value) {
        boolean live = entries.observe(session.window().end());
        if (live) {
            entries.put(session.key(), session.window().end(), startSign * session.window().start(), value);
        }
        return live;
    }

    @Override
    public void put(Windowed<Bytes> sessionKey, byte[] aggregate) {
        synchronized (lifecycle.progress()) {
            boolean live = set(sessionKey, aggregate);
            if (!live) lifecycle.expired();
            lifecycle.advance();
        }
    }

    @Override
    public void remove(Windowed<Bytes> sessionKey) {
        put(sessionKey, null);
    }

    @Override
    public byte[] fetchSession(Bytes key, long sessionStartTime, long sessionEndTime) {
        Objects.requireNonNull(key, "key is null");
        return entries.get(key, sessionEndTime, startSign * sessionStartTime);
    }

    @Override
    public KeyValueIterator<Windowed<Bytes>, byte[]> findSessions(
            Bytes key, long earliestSessionEndTime, long latestSessionStartTime) {
        return one(key, earliestSessionEndTime, latestSessionStartTime, false);
    }

    @Override
    public KeyValueIterator<Windowed<Bytes>, byte[]> backwardFindSessions(
            Bytes key, long earliestSessionEndTime, long latestSessionStartTime) {
        return one(key, earliestSessionEndTime, latestSessionStartTime, true);
    }

    private KeyValueIterator<Windowed<Bytes>, byte[]> one(
            Bytes key, long earliestEnd, long latestStart, boolean backwards) {
        Objects.requireNonNull(key, "key is null");
        Timeline.Part part = entries.part(key, earliestEnd, Long.MAX_VALUE);
        List<KeyValue<Windowed<Bytes>, byte[]>> found = new ArrayList<>();
        for (int i = 0; part != null && i < part.firsts().length; i++) {
            if (startSign * part.seconds()[i] <= latestStart) {
                found.add(entry(key, part.firsts()[i], startSign * part.seconds()[i], part.values()[i]));
            }
        }
        return new StoreEntries<>((backwards ? found.reversed() : found).iterator());
    }

    private static KeyValue<Windowed<Bytes>, byte[]> entry(
            Bytes key, long end, long start, byte[] value) {
        return new KeyValue<>(new Windowed<>(key, new SessionWindow(start, end)), value);
    }

    @Override
    public KeyValueIterator<Windowed<Bytes>, byte[]> findSessions(
            Bytes keyFrom, Bytes keyTo, long earliestSessionEndTime, long latestSessionStartTime) {
        return between(keyFrom, keyTo, earliestSessionEndTime, latestSessionStartTime, false);
    }

    @Override
    public KeyValueIterator<Windowed<Bytes>, byte[]> backwardFindSessions(
            Bytes keyFrom, Bytes keyTo, long earliestSessionEndTime, long latestSessionStartTime) {
        return between(keyFrom, keyTo, earliestSessionEndTime, latestSessionStartTime, true);
    }

    private KeyValueIterator<Windowed<Bytes>, byte[]> between(
            Bytes keyFrom, Bytes keyTo, long earliestEnd, long latestStart, boolean backwards) {
        if (Ranges.isEmpty(keyFrom, keyTo)) return new StoreEntries<>(Collections.emptyIterator());
        return found(entries.between(keyFrom, keyTo, earliestEnd, Long.MAX_VALUE),
                latestStart, backwards);
    }

    private KeyValueIterator<Windowed<Bytes>, byte[]> found(
            List<Timelines.Entry> entries, long latestStart, boolean backwards) {
        return new StoreEntries<>((backwards ? entries.reversed() : entries).stream()
                .filter(entry -> startSign * entry.second() <= latestStart)
                .map(entry -> entry(entry.key(), entry.first(), startSign * entry.second(), entry.value()))
                .iterator());
    }

    @Override
    public KeyValueIterator<Windowed<Bytes>, byte[]> findSessions(
            long earliestSessionEndTime, long latestSessionEndTime) {
        return found(entries.between(null, null, earliestSessionEndTime, latestSessionEndTime),
                Long.MAX_VALUE, false);
    }

    @Override
    public KeyValueIterator<Windowed<Bytes>, byte[]> fetch(Bytes key) {
        return one(key, 0, Long.MAX_VALUE, false);
    }

    @Override
    public KeyValueIterator<Windowed<Bytes>, byte[]> backwardFetch(Bytes key) {
        return one(key, 0, Long.MAX_VALUE, true);
    }

    @Override
    public KeyValueIterator<Windowed<Bytes>, byte[]> fetch(Bytes keyFrom, Bytes keyTo) {
        return between(keyFrom, keyTo, 0, Long.MAX_VALUE, false);
    }

    @Override
    public KeyValueIterator<Windowed<Bytes>, byte[]> backwardFetch(Bytes keyFrom, Bytes keyTo) {
        return between(keyFrom, keyTo, 0, Long.MAX_VALUE, true);
    }
}
