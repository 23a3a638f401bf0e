package moldau.streams.engine.store;

import java.util.function.Supplier;
import moldau.streams.processor.StateStore;
import moldau.streams.query.KeyQuery;
import moldau.streams.query.Position;
import moldau.streams.query.Query;
import moldau.streams.query.TimestampedKeyQuery;
import moldau.streams.query.TimestampedKeyWithHeadersQuery;
import moldau.streams.state.KeyValueIterator;

/// Reads a query's result and the store's position atomically, while the task's thread keeps writing.
///
/// A caller passes that position as the bound of its next query. If it were too low, another replica could answer
/// with an older value.
final class PositionedRead {
    private final StateStore source;
    /// The lock of the store's position. Null for a custom store, whose reads may be slow and must not block the task.
    private final StorePosition storeMonitor;
    private final Object cacheMonitor;
    private Position position;

    /// @param bytes the store below the serdes
    PositionedRead(StateStore bytes, Query<?> query) {
        StateStore supplied = bytes instanceof CachingLifecycle.Store kept ? kept.inner() : bytes;
        source = skipsCache(query) ? supplied : bytes;
        storeMonitor = StorePosition.of(supplied);
        cacheMonitor = source instanceof CachingLifecycle.Store kept && kept.lifecycle().held() != null
                ? kept.lifecycle().held() : storeMonitor;
        position = source.getPosition();
    }

    static boolean skipsCache(Object query) {
        return switch (query) {
            case KeyQuery<?, ?> one -> one.isSkipCache();
            case TimestampedKeyQuery<?, ?> one -> one.isSkipCache();
            case TimestampedKeyWithHeadersQuery<?, ?> one -> one.isSkipCache();
            default -> false;
        };
    }

    /// Returns the bytes store to read, which includes the cache unless the query skips it.
    StateStore source() {
        return source;
    }

    /// Returns the position of what was read, or the store's position at the beginning if nothing was.
    Position position() {
        return position;
    }

    /// @param bytes must not call a serde, which may be slow, because the task's thread waits for it
    <T> T of(Supplier<T> bytes) {
        if (storeMonitor == null) return withPosition(bytes);
        synchronized (storeMonitor) {
            synchronized (cacheMonitor) {
                return withPosition(bytes);
            }
        }
    }

    /// Opens an iterator and records the position at that moment. The iterator may also return later writes.
    <K> KeyValueIterator<K, byte[]> entries(Supplier<KeyValueIterator<K, byte[]>> open) {
        return new WhileOpen<>(source, of(open));
    }

    private <T> T withPosition(Supplier<T> bytes) {
        T read = bytes.get();
        position = source.getPosition();
        return read;
    }
}
