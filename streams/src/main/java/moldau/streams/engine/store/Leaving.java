package moldau.streams.engine.store;

import moldau.streams.processor.RecordContext;

/// Is told what leaves a cache, as bytes.
interface Leaving<K> {
    /// @param newStored null if the key was deleted
    /// @param oldStored null too if old values were not asked for
    void left(K key, byte[] newStored, byte[] oldStored, RecordContext origin);
}
