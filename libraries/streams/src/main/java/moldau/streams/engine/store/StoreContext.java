package moldau.streams.engine.store;

import moldau.client.TopicPartition;
import moldau.client.common.header.Headers;
import moldau.streams.engine.metrics.StoreMeters;
import moldau.streams.errors.StreamsException;
import moldau.streams.processor.RecordContext;
import moldau.streams.processor.StateStore;
import moldau.streams.processor.StateStoreContext;

/// The services that a task offers to the library's own stores, in addition to [StateStoreContext].
public interface StoreContext extends StateStoreContext {
    /// Writes a change to the store's changelog.
    ///
    /// @param value null deletes
    void log(String store, byte[] key, byte[] value, long timestampMs, Headers headers);

    /// Returns the store's changelog topic, whose name is passed to serdes. A store without one gets the name it would
    /// have.
    String changelog(String store);

    /// Returns the cache budget that the thread's tasks share.
    Cache cache();

    /// Whether the caller is the running task's own thread, outside a `READ_COMMITTED` query. Only then may it modify a
    /// cache.
    default boolean isOnTaskThread() {
        return false;
    }

    /// Returns the context of the current record, which caches save with each dirty entry.
    RecordContext origin();

    /// Sets the context of the current record while a cache entry is flushed.
    ///
    /// @param origin valid only during this call
    void origin(RecordContext origin);

    /// Returns the timestamp of the current record.
    long timestamp();

    Headers headers();

    /// Sets the headers of the current record.
    void headers(Headers headers);

    /// Advances a store's position to the current input record.
    void advance(StorePosition progress);

    /// Whether a query's bound for this partition applies to a store here. Other partitions belong to other tasks.
    default boolean isBoundBy(String store, String topic, int partition) {
        return partition == taskId().partition();
    }

    /// Whether changes of an input record up to `offset` may still be on their way to a store. For any thread.
    ///
    /// @param skipsCache whether changes in the store's own cache count as on their way
    default boolean hasPending(String store, boolean skipsCache, TopicPartition input, long offset) {
        return false;
    }

    /// Returns where the cache of a store notes what it holds back.
    default HeldOffsets heldOffsets(String store) {
        return new HeldOffsets();
    }

    /// Tells that the processor that is being initialized forwards its results when they leave this store's cache.
    default void forwardsThroughCache(String store) {}

    /// Returns the metrics of a store.
    default StoreMeters meters(String store) {
        return StoreMeters.NONE;
    }

    /// Returns the store itself, or at metrics level `DEBUG` a proxy that times its calls.
    default <S extends StateStore> S timed(Class<? super S> kind, S store) {
        return meters(store.name()).timed(kind, store, () -> System.currentTimeMillis() - timestamp());
    }

    /// Registers a store's position, so that restoration advances it if the restored records carry positions.
    default void restoresPosition(String store, StorePosition position) {}

    /// Registers the files of the store that is being opened. The task commits them directly, bypassing any wrappers.
    default void keeps(StoreFiles files) {}

    /// Returns the recovery information for the persistent store that is being opened.
    default StoreRecovery recovery() {
        return StoreRecovery.NONE;
    }

    /// Returns how many bytes of uncommitted writes one database may buffer. It is 0 if this context never commits.
    default long waitingBytesMax() {
        return 0;
    }

    /// Reports that a flushed cache entry was not fully written or forwarded, so that the task must not commit.
    default void lostChange(StreamsException why) {}

    /// Counts an entry that came too late for its window.
    void expired(String store);
}
