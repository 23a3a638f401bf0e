package moldau.streams.engine.store;

import java.util.Collections;
import java.util.Objects;
import java.util.function.Predicate;
import moldau.client.common.utils.Bytes;
import moldau.streams.kstream.Windowed;
import moldau.streams.kstream.internals.SessionWindow;
import moldau.streams.processor.StateStore;
import moldau.streams.processor.StateStoreContext;
import moldau.streams.state.KeyValueIterator;
import moldau.streams.state.SessionStore;

/// A segmented session bytes store in RocksDB. Keys are `key, i64 end, i64 start`, or time-ordered as in [TimeFirst].
final class DiskSessions implements SessionStore<Bytes, byte[]>, DelegatingStore {
    private final Supplied.Sessions traits;
    private final boolean byTime;
    private final DiskSegments segments;
    private final DiskLifecycle lifecycle;

    DiskSessions(Supplied.Sessions traits) {
        this.traits = traits;
        this.byTime = traits.order() != Supplied.Order.BY_KEY;
        this.segments = new DiskSegments(traits.name(), traits.retentionPeriod(), traits.segmentIntervalMs(),
                traits.order(), traits.showsLast());
        this.lifecycle = new DiskLifecycle(traits.name(), segments,
                root -> byTime ? DiskValues.unchanged(ValueLayout.PLAIN) : DiskValues.of(traits.layout(), root));
    }

    @Override
    public StateStore lifecycle() {
        return lifecycle;
    }

    @Override
    public void init(StateStoreContext context, StateStore root) {
        lifecycle.init(context, root);
        context.register(root, new SegmentRestore(segments, key -> SessionKey.read(key).window().end(),
                (segment, each) -> put(segment, SessionKey.read(each.key), each.value)));
    }

    private void put(DiskDatabase segment, Windowed<Bytes> session, byte[] value) {
        Bytes logged = SessionKey.of(session);
        if (byTime) {
            segment.put(TimeFirst.session(session), value);
            segment.put(TimeFirst.index(logged), value == null ? null : TimeFirst.NO_VALUE);
        } else {
            segment.put(logged.get(), value);
        }
    }

    @Override
    public void put(Windowed<Bytes> sessionKey, byte[] aggregate) {
        synchronized (lifecycle.progress()) {
            DiskDatabase segment = segments.at(sessionKey.window().end());
            if (segment != null) put(segment, sessionKey, aggregate);
            if (segment == null) lifecycle.expired();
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
        DiskDatabase segment = segments.find(sessionEndTime);
        Windowed<Bytes> session =
                new Windowed<>(key, new SessionWindow(sessionStartTime, sessionEndTime));
        return segment == null ? null : segment.get(
                byTime ? TimeFirst.session(session) : SessionKey.of(session).get());
    }

    /// Returns an upper bound for the end times of the stored sessions.
    long latest() {
        return segments.latest();
    }

    /// Whether a session with this end time is still within the retention.
    boolean shows(long end) {
        return end >= segments.live();
    }

    private KeyValueIterator<Windowed<Bytes>, byte[]> found(Bytes keyFrom, Bytes keyTo,
            long earliestEnd, long latestEnd, long latestStart, boolean backwards) {
        if (Ranges.isEmpty(keyFrom, keyTo)) return new StoreEntries<>(Collections.emptyIterator());
        long from = Math.max(Math.max(earliestEnd, segments.live()), 0);
        Predicate<Windowed<Bytes>> wanted = each -> each.window().end() >= from
                && each.window().end() <= latestEnd && each.window().start() <= latestStart
                && (keyFrom == null || each.key().compareTo(keyFrom) >= 0)
                && (keyTo == null || each.key().compareTo(keyTo) <= 0);
        if (keyFrom != null && keyFrom.equals(keyTo)) {
            return new FilteredIterator<>(one(keyFrom, from, latestEnd, backwards), wanted);
        }
        if (byTime && keyFrom != null) {
            return new FilteredIterator<>(lookedUp(segments.range(
                    from, latestEnd, TimeFirst.index(keyFrom), null, backwards)), wanted);
        }
        KeyValueIterator<Bytes, byte[]> found = byTime
                ? segments.range(from, latestEnd, TimeFirst.from(from),
                        TimeFirst.after(latestEnd), backwards)
                : segments.range(from, latestEnd, keyFrom == null ? null : keyFrom.get(), null,
                        backwards);
        return new FilteredIterator<>(new Mapped<>(found, each -> byTime
                ? TimeFirst.session(each) : SessionKey.read(each.get()), value -> value), wanted);
    }

    private KeyValueIterator<Windowed<Bytes>, byte[]> one(
            Bytes key, long earliestEnd, long latestEnd, boolean backwards) {
        Bytes first = SessionKey.of(new Windowed<>(key, new SessionWindow(0, earliestEnd)));
        Bytes last = SessionKey.of(
                new Windowed<>(key, new SessionWindow(Long.MAX_VALUE, Long.MAX_VALUE)));
        if (!byTime) {
            return new Mapped<>(segments.range(
                    earliestEnd, latestEnd, first.get(), last.get(), backwards),
                    each -> SessionKey.read(each.get()), value -> value);
        }
        return lookedUp(segments.range(earliestEnd, latestEnd, TimeFirst.index(first),
                TimeFirst.index(last), backwards));
    }

    private KeyValueIterator<Windowed<Bytes>, byte[]> lookedUp(
            KeyValueIterator<Bytes, byte[]> index) {
        return new IndexLookupIterator<>(index, each -> SessionKey.read(TimeFirst.logged(each)),
                each -> fetchSession(each.key(), each.window().start(), each.window().end()));
    }

    @Override
    public KeyValueIterator<Windowed<Bytes>, byte[]> findSessions(
            Bytes key, long earliestSessionEndTime, long latestSessionStartTime) {
        Objects.requireNonNull(key, "key is null");
        return found(key, key, earliestSessionEndTime, Long.MAX_VALUE, latestSessionStartTime,
                false);
    }

    @Override
    public KeyValueIterator<Windowed<Bytes>, byte[]> backwardFindSessions(
            Bytes key, long earliestSessionEndTime, long latestSessionStartTime) {
        Objects.requireNonNull(key, "key is null");
        return found(key, key, earliestSessionEndTime, Long.MAX_VALUE, latestSessionStartTime,
                true);
    }

    @Override
    public KeyValueIterator<Windowed<Bytes>, byte[]> findSessions(
            Bytes keyFrom, Bytes keyTo, long earliestSessionEndTime, long latestSessionStartTime) {
        return found(keyFrom, keyTo, earliestSessionEndTime, Long.MAX_VALUE,
                latestSessionStartTime, false);
    }

    @Override
    public KeyValueIterator<Windowed<Bytes>, byte[]> backwardFindSessions(
            Bytes keyFrom, Bytes keyTo, long earliestSessionEndTime, long latestSessionStartTime) {
        return found(keyFrom, keyTo, earliestSessionEndTime, Long.MAX_VALUE,
                latestSessionStartTime, true);
    }

    @Override
    public KeyValueIterator<Windowed<Bytes>, byte[]> findSessions(
            long earliestSessionEndTime, long latestSessionEndTime) {
        if (byTime) {
            // As in Kafka Streams, this search also returns expired sessions whose segment is still there.
            long from = Math.max(earliestSessionEndTime, 0);
            return new Mapped<>(segments.range(from, latestSessionEndTime, TimeFirst.from(from),
                    TimeFirst.after(latestSessionEndTime), false), TimeFirst::session,
                    value -> value);
        }
        return found(null, null, earliestSessionEndTime, latestSessionEndTime, Long.MAX_VALUE,
                false);
    }

    @Override
    public KeyValueIterator<Windowed<Bytes>, byte[]> fetch(Bytes key) {
        return findSessions(key, 0, Long.MAX_VALUE);
    }

    @Override
    public KeyValueIterator<Windowed<Bytes>, byte[]> backwardFetch(Bytes key) {
        return backwardFindSessions(key, 0, Long.MAX_VALUE);
    }

    @Override
    public KeyValueIterator<Windowed<Bytes>, byte[]> fetch(Bytes keyFrom, Bytes keyTo) {
        return findSessions(keyFrom, keyTo, 0, Long.MAX_VALUE);
    }

    @Override
    public KeyValueIterator<Windowed<Bytes>, byte[]> backwardFetch(Bytes keyFrom, Bytes keyTo) {
        return backwardFindSessions(keyFrom, keyTo, 0, Long.MAX_VALUE);
    }
}
