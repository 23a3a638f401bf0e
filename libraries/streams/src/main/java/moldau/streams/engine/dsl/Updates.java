package moldau.streams.engine.dsl;

import moldau.streams.engine.store.CacheListener;
import moldau.streams.engine.store.ManagedStore;
import moldau.streams.processor.StateStore;
import moldau.streams.processor.api.ProcessorContext;
import moldau.streams.processor.api.Record;

/// Sends the updates of a stored table on: at once, or, if the store has a cache, when they leave
/// it. Then the operations below see only the last of several updates.
final class Updates<K, V> {
    /// The time that an update has when it leaves the cache.
    interface Time<K> {
        /// @param timestamp of the value
        long of(K key, long timestamp);
    }

    private final ProcessorContext<K, Change<V>> next;
    private final boolean withOldValues;
    private final boolean sentByCache;

    Updates(ProcessorContext<K, Change<V>> next, StateStore store, boolean withOldValues) {
        this(next, store, withOldValues, (_, timestamp) -> timestamp);
    }

    Updates(
            ProcessorContext<K, Change<V>> next, StateStore store, boolean withOldValues,
            Time<K> time) {
        this.next = next;
        this.withOldValues = withOldValues;
        @SuppressWarnings("unchecked")
        CacheListener<Object, Object> listener = (key, newValue, oldValue, timestamp, headers) -> next.forward(
                new Record<>((K) key, new Change<>((V) newValue, (V) oldValue), time.of((K) key, timestamp), headers));
        this.sentByCache = store instanceof ManagedStore managed && managed.listen(listener, withOldValues);
    }

    /// @param cause the record that changed the row; its headers go on
    void send(Record<?, ?> cause, K key, Change<V> change, long timestamp) {
        if (!sentByCache) {
            next.forward(new Record<>(key, trimmed(change), timestamp, cause.headers()));
        }
    }

    /// The same without headers.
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
