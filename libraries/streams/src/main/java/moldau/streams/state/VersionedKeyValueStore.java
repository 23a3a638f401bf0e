package moldau.streams.state;

import moldau.client.common.IsolationLevel;
import moldau.streams.processor.StateStore;

/// A state store that keeps the history of each key's values.
public interface VersionedKeyValueStore<K, V> extends StateStore {
    /// The new version is the latest.
    long PUT_RETURN_CODE_VALID_TO_UNDEFINED = -1;
    /// The record was not stored, because it is older than the history retention.
    long PUT_RETURN_CODE_NOT_PUT = Long.MIN_VALUE;

    /// Adds a version.
    ///
    /// @param value null if the key has no value from this time on
    /// @return the time until which the new version is valid, or one of the two return codes
    long put(K key, V value, long timestamp);

    /// Deletes a key as of a time, and returns the version that was valid then, or null.
    VersionedRecord<V> delete(K key, long timestamp);

    /// Returns the latest version, or null.
    VersionedRecord<V> get(K key);

    /// Returns the version that was valid at a time. It returns null if there is none, or if that time is older than
    /// the history retention.
    VersionedRecord<V> get(K key, long asOfTimestamp);

    /// Returns a view with this isolation level. `READ_COMMITTED` hides uncommitted changes.
    default VersionedKeyValueStore<K, V> readOnly(IsolationLevel isolationLevel) {
        return this;
    }
}
