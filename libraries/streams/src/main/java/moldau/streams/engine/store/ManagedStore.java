package moldau.streams.engine.store;

import moldau.streams.processor.StateStore;

/// The operations that the library's own stores offer to tasks and operators, in addition to [StateStore]. Most are
/// no-ops for a store without a cache or files.
public interface ManagedStore extends StateStore {
    /// Sets the store's only flush listener. Processors call this in `init`.
    ///
    /// @param listener takes keys and values as this layer of the store has them
    /// @return false if there is no cache: then changes must be forwarded as they happen
    default boolean listen(CacheListener<Object, Object> listener, boolean withOldValues) {
        return false;
    }

    /// Flushes the cache's dirty entries.
    ///
    /// @return false if there were none
    default boolean release() {
        return false;
    }

    /// Clears the cache without flushing it, and frees its memory.
    default void forget() {}

    /// Closes the store without marking it as clean, because its files may contain uncommitted writes.
    default void abandon() {
        close();
    }
}
