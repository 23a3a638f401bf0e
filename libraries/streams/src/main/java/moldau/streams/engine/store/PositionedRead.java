package moldau.streams.engine.store;

import java.util.function.Supplier;
import moldau.streams.processor.StateStore;
import moldau.streams.query.KeyQuery;
import moldau.streams.query.Position;
import moldau.streams.query.Query;
import moldau.streams.query.TimestampedKeyQuery;
import moldau.streams.query.TimestampedKeyWithHeadersQuery;

/// Reads the bytes for one query together with the position that they have, while the task's thread goes on writing.
///
/// A caller passes that position as the bound of its next query. If it were too low, another replica could answer
/// with an older value.
final class PositionedRead {
    private final StateStore source;
    private final Object storeMonitor;
    private final Object cacheMonitor;
    private Position position;

    /// @param bytes the store below the serdes
    PositionedRead(StateStore bytes, Query<?> query) {
        StateStore supplied = bytes instanceof KeptLifecycle.Store kept ? kept.inner() : bytes;
        source = skipsCache(query) ? supplied : bytes;
        storeMonitor = monitorOf(supplied);
        cacheMonitor = source instanceof KeptLifecycle.Store kept && kept.lifecycle().held() != null
                ? kept.lifecycle().held() : storeMonitor;
        position = source.getPosition();
    }

    private static boolean skipsCache(Object query) {
        return switch (query) {
            case KeyQuery<?, ?> one -> one.isSkipCache();
            case TimestampedKeyQuery<?, ?> one -> one.isSkipCache();
            case TimestampedKeyWithHeadersQuery<?, ?> one -> one.isSkipCache();
            default -> false;
        };
    }

    private static Object monitorOf(StateStore store) {
        return switch (store) {
            case DiskLifecycle disk -> disk.progress();
            case MemoryLifecycle memory -> memory.progress();
            case DelegatingStore outer -> monitorOf(outer.lifecycle());
            // The application's own store has no monitor that is known here.
            default -> new Object();
        };
    }

    /// Returns the store of bytes that the query asks: with its cache, unless the query skips that.
    StateStore source() {
        return source;
    }

    /// Returns the position of what was read, or the store's position at the beginning if nothing was.
    Position position() {
        return position;
    }

    /// @param bytes must not call a serde, which may be slow, because the task's thread waits for it
    <T> T of(Supplier<T> bytes) {
        synchronized (storeMonitor) {
            synchronized (cacheMonitor) {
                T read = bytes.get();
                position = source.getPosition();
                return read;
            }
        }
    }
}
