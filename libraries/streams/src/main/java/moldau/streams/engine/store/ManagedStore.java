package moldau.streams.engine.store;

import moldau.streams.processor.StateStore;

/// What a task, its operators and its cache ask of the library's own stores, beyond what any store can do. A store
/// without a cache or a disk has nothing to do for most of it.
public interface ManagedStore extends StateStore {
    /// Listens to the store's cache, from `init` on. One listener a store.
    ///
    /// @param listener takes keys and values as this layer of the store has them
    /// @return false if there is no cache: then changes must be forwarded as they happen
    default boolean listen(CacheListener<Object, Object> listener, boolean withOldValues) {
        return false;
    }

    /// Lets held back changes go on.
    ///
    /// @return false if there were none
    default boolean release() {
        return false;
    }

    /// Drops held back changes, and gives back the thread's memory that they took.
    default void forget() {}

    /// Closes the store without saying that its content is whole: what it has on disk may belong to work that was
    /// never committed.
    default void abandon() {
        close();
    }
}
