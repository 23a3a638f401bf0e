package moldau.streams.engine.dsl;

import moldau.streams.engine.store.CacheListener;
import moldau.streams.engine.store.ManagedStore;
import moldau.streams.processor.StateStore;
import moldau.streams.processor.api.ProcessorContext;
import moldau.streams.processor.api.Record;

/// Forwards the updates of a materialized table: immediately, or when the store's cache flushes them. With a cache,
/// downstream operators see only the last of several updates to a key.
final class UpdateForwarder<K, V> {
    /// Chooses the timestamp with which an update is forwarded when the cache flushes it.
    interface Time<K> {
        /// @param timestamp of the value
        long of(K key, long timestamp);
    }

    private final ProcessorContext<K, Change<V>> next;
    private final boolean withOldValues;
    private final boolean sentByCache;

    UpdateForwarder(ProcessorContext<K, Change<V>> next, StateStore store, boolean withOldValues) {
        this(next, store, withOldValues, (_, timestamp) -> timestamp);
    }

    UpdateForwarder(
            ProcessorContext<K, Change<V>> next, StateStore store, boolean withOldValues,
            Time<K> time) {
        this.next = next;
        this.withOldValues = withOldValues;
        @SuppressWarnings("unchecked")
        CacheListener<Object, Object> listener = (key, newValue, oldValue, timestamp, headers) -> next.forward(
                new Record<>((K) key, new Change<>((V) newValue, (V) oldValue), time.of((K) key, timestamp), headers));
        this.sentByCache = store instanceof ManagedStore managed && managed.listen(listener, withOldValues);
    }

    /// @param cause the record that changed the row; its headers are forwarded with the update
    void send(Record<?, ?> cause, K key, Change<V> change, long timestamp) {
        if (!sentByCache) {
            next.forward(new Record<>(key, trimmed(change), timestamp, cause.headers()));
        }
    }

    /// Forwards an update without headers, unless the store's cache will forward it.
    void send(K key, Change<V> change, long timestamp) {
        if (!sentByCache) {
            next.forward(new Record<>(key, trimmed(change), timestamp));
        }
    }

    private Change<V> trimmed(Change<V> change) {
        return withOldValues || change.oldValue() == null
                ? change : new Change<>(change.newValue(), null, change.isLatest());
    }
}
