package moldau.streams.engine.store;

import java.util.Map;
import java.util.function.LongSupplier;
import moldau.client.TopicPartition;
import moldau.client.common.header.Headers;
import moldau.client.common.utils.Bytes;
import moldau.streams.errors.ProcessorStateException;
import moldau.streams.errors.StreamsException;
import moldau.streams.processor.RecordContext;
import moldau.streams.processor.StateStore;
import moldau.streams.processor.StateStoreContext;
import moldau.streams.query.Position;

/// Opens, flushes and closes a store's caching and change-logging layer, and passes flushed entries to the cache's
/// listener.
final class CachingLifecycle implements Layer {
    private final StateStore inner;
    private final ValueLayout layout;
    private final CachedEntries.Keyed keyed;
    private final CachedEntries.Drain drain;
    private String name;
    private StoreContext context;
    private CachedEntries held;
    private CacheListener<Bytes, byte[]> listener;
    private boolean isOldWanted;

    /// A store that holds this lifecycle.
    interface Store extends Layer {
        @Override
        CachingLifecycle lifecycle();
    }

    /// @param keyed null if the store has no cache
    /// @param drain writes a change that leaves the cache, while the record that caused it is the current one
    CachingLifecycle(StateStore inner, ValueLayout layout, CachedEntries.Keyed keyed, CachedEntries.Drain drain) {
        this.inner = inner;
        this.layout = layout;
        this.keyed = keyed;
        this.drain = drain;
    }

    @Override
    public StateStore inner() {
        return inner;
    }

    @Override
    public void init(StateStoreContext context, StateStore root) {
        this.name = inner.name();
        this.context = (StoreContext) context;
        if (keyed != null) held = new CachedEntries(this.context, name, keyed, this::drained, latestBelow());
        inner.init(context, root);
    }

    private LongSupplier latestBelow() {
        return switch (inner) {
            case DiskWindows disk -> disk::latest;
            case DiskSessions disk -> disk::latest;
            default -> () -> Long.MAX_VALUE;
        };
    }

    StoreContext context() {
        return context;
    }

    /// Returns the store's cache, or null if caching is disabled.
    CachedEntries held() {
        return held;
    }

    /// Writes a change to the changelog.
    ///
    /// @param stored null deletes
    void log(byte[] key, byte[] stored, long timestampMs, Headers headers) {
        context.log(name, key, layout.value(stored), timestampMs, headers);
    }

    /// @param newListener gets keys as the cache has them: plain, or as a [WindowKey] or [SessionKey]
    /// @return false without a cache
    boolean listenToBytes(CacheListener<Bytes, byte[]> newListener, boolean withOldValues) {
        if (keyed == null) return false;
        listener = newListener;
        isOldWanted = withOldValues;
        if (context != null) context.forwardsThroughCache(name);
        return true;
    }

    boolean hasListener() {
        return listener != null;
    }

    boolean isOldWanted() {
        return isOldWanted;
    }

    private void drained(Bytes key, byte[] value, RecordContext origin, CachedEntries.Below below) {
        RecordContext before = context.origin();
        context.origin(origin);
        try {
            drain.drained(key, value, origin, below);
        } catch (Exception thrown) {
            throw lost(thrown);
        } catch (Error thrown) {
            lost(thrown);
            throw thrown;
        } finally {
            context.origin(before);
        }
    }

    /// Fails the task directly, because a full cache is flushed inside a processor's `put`, which may catch the
    /// exception.
    private StreamsException lost(Throwable thrown) {
        StreamsException why = thrown instanceof StreamsException own ? own
                : new ProcessorStateException("Store " + name + " could not flush its cache: " + thrown, thrown);
        context.lostChange(why);
        return why;
    }

    /// Whether the old value must be read from the inner store before a flushed entry is written.
    boolean needsOld(byte[] value, CachedEntries.Below below) {
        return listener != null && (value == null || isOldWanted) && below != CachedEntries.Below.ABSENT;
    }

    /// Whether a flushed delete has no old value, so that it need not be written or forwarded.
    boolean cancelsOut(byte[] value, byte[] old) {
        return listener != null && value == null && old == null;
    }

    /// Passes a flushed entry to the cache's listener.
    void forward(Bytes key, byte[] value, byte[] old, RecordContext origin) {
        if (listener == null) return;
        listener.flushed(key, value, isOldWanted ? old : null, layout.timestamp(value, origin.timestamp()),
                origin.headers());
    }

    @Override
    public Position getPosition() {
        return held == null ? inner.getPosition() : held.position().merge(inner.getPosition());
    }

    @Override
    public boolean release() {
        if (held == null) return false;
        boolean hadChanges = held.flush();
        // Writes that cancel out never reach the inner store, but a query may already have seen their position.
        if (held.isFlushed() && StorePosition.of(inner) instanceof StorePosition below) below.merge(held.position());
        return hadChanges;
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
