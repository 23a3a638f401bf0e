package moldau.streams.engine.store;

import moldau.client.TopicPartition;
import moldau.client.common.header.Headers;
import moldau.streams.engine.metrics.StoreMeters;
import moldau.streams.errors.StreamsException;
import moldau.streams.processor.RecordContext;
import moldau.streams.processor.StateStore;
import moldau.streams.processor.StateStoreContext;

/// What the library's stores ask of their task, beyond what any store may.
public interface StoreContext extends StateStoreContext {
    /// Writes a change to the store's changelog.
    ///
    /// @param value null deletes
    void log(String store, byte[] key, byte[] value, long timestampMs, Headers headers);

    /// The topic that restores a store: serdes are told this name. Stores without one have a name
    /// that is made alike.
    String changelog(String store);

    /// The memory for held back changes that the tasks of a thread share.
    Cache cache();

    /// Whether the caller is the thread of a task that runs, and asks as that. Only it may change a cache.
    default boolean isAtWork() {
        return false;
    }

    /// The record at work, for changes that are held back.
    RecordContext origin();

    /// Sets the record at work, while held back changes go on.
    ///
    /// @param origin borrowed until this returns
    void origin(RecordContext origin);

    /// The timestamp of the record at work.
    long timestamp();

    Headers headers();

    /// Sets the headers of the record at work.
    void headers(Headers headers);

    /// Keeps up how far in the input topics a store is.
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

    /// What a store counts in.
    default StoreMeters meters(String store) {
        return StoreMeters.NONE;
    }

    /// The store, or one that times the calls to it if the program wants to know.
    default <S extends StateStore> S timed(Class<? super S> kind, S store) {
        return meters(store.name()).timed(kind, store, () -> System.currentTimeMillis() - timestamp());
    }

    /// Has a store's position moved by the records that restore it, where they say it.
    default void restoresPosition(String store, StorePosition position) {}

    /// Has the task commit the files of the store that is being opened. No layer above them can keep it from that.
    default void keeps(StoreFiles files) {}

    /// For the store on disk that is being opened.
    default StoreRecovery recovery() {
        return StoreRecovery.NONE;
    }

    /// What the changes of one database may take while they wait, if no commit can be made in time; 0 if nobody
    /// commits, so that they cannot wait.
    default long waitingBytesMax() {
        return 0;
    }

    /// Tells that a change has left the cache and has not reached all who need it, so that the task must not commit.
    default void lostChange(StreamsException why) {}

    /// Counts an entry that came too late for its window.
    void expired(String store);
}
