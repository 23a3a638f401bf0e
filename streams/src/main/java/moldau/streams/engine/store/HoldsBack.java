package moldau.streams.engine.store;

/// A store that may have a cache.
interface HoldsBack<K, V> {
    /// @return false if it has none
    boolean listen(Flushed<K, V> listener, boolean withOldValues);
}
