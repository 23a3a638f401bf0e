package moldau.streams.state;

import moldau.client.common.IsolationLevel;
import moldau.streams.processor.StateStore;

/// Keeps what a key's value was over time.
public interface VersionedKeyValueStore<K, V> extends StateStore {
    /// The new version is the latest.
    long PUT_RETURN_CODE_VALID_TO_UNDEFINED = -1;
    /// The record was older than the history that is kept.
    long PUT_RETURN_CODE_NOT_PUT = Long.MIN_VALUE;

    /// @param value null: the key has no value from then on
    /// @return until when the new version is valid, or one of the two codes
    long put(K key, V value, long timestamp);

    /// Ends the value at a time.
    ///
    /// @return the version valid then, or null
    VersionedRecord<V> delete(K key, long timestamp);

    /// The latest version, or null.
    VersionedRecord<V> get(K key);

    /// The version valid at a time, or null; null too if that time is older than what is kept.
    VersionedRecord<V> get(K key, long asOfTimestamp);

    /// A view that shows what is committed, or all.
    default VersionedKeyValueStore<K, V> readOnly(IsolationLevel isolationLevel) {
        return this;
    }
}
