package moldau.streams.engine.store;

import moldau.client.common.header.Headers;

/// Is told what leaves a store's cache: at a commit, or when the cache is full. The record context is the one in
/// which the value was put, for the time of the call.
///
/// @param <K> for window and session stores a [moldau.streams.kstream.Windowed]
@FunctionalInterface
public interface CacheListener<K, V> {
    /// @param newValue null if the key was deleted
    /// @param oldValue what the store had before; null too if old values were not asked for
    void flushed(K key, V newValue, V oldValue, long timestamp, Headers headers);
}
