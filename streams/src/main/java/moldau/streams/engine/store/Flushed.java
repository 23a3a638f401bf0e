package moldau.streams.engine.store;

import moldau.client.common.header.Headers;
import moldau.streams.processor.StateStore;

/// Is told what leaves a store's cache: at a commit, or when the cache is full. The record context
/// is the one in which the value was put, for the time of the call.
///
/// @param <K> for window and session stores a [moldau.streams.kstream.Windowed]
@FunctionalInterface
public interface Flushed<K, V> {
    /// @param newValue null if the key was deleted
    /// @param oldValue what the store had before; null too if old values were not asked for
    void flushed(K key, V newValue, V oldValue, long timestamp, Headers headers);

    /// Listens to a store's cache, from `init` on. One listener a store.
    ///
    /// @return false if the store has no cache: then changes must be forwarded as they happen
    static <K, V> boolean listen(
            StateStore store, Flushed<K, V> listener, boolean withOldValues) {
        if (!(store instanceof HoldsBack<?, ?> cached)) return false;
        @SuppressWarnings("unchecked")
        HoldsBack<K, V> typed = (HoldsBack<K, V>) cached;
        return typed.listen(listener, withOldValues);
    }
}
