package moldau.streams.state;

import moldau.client.common.IsolationLevel;
import moldau.client.common.utils.Bytes;

/// A versioned store of bytes, in which each write has a timestamp.
public interface VersionedBytesStore
        extends KeyValueStore<Bytes, byte[]>, TimestampedBytesStore {
    /// Adds a version. It returns the time until which that version is valid, or one of the codes in
    /// [VersionedKeyValueStore].
    long put(Bytes key, byte[] value, long timestamp);

    /// Returns the version that was valid at a time, as a 64-bit timestamp followed by the value.
    byte[] get(Bytes key, long asOfTimestamp);

    byte[] delete(Bytes key, long timestamp);

    @Override
    default VersionedBytesStore readOnly(IsolationLevel isolationLevel) {
        return this;
    }
}
