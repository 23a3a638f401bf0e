package moldau.streams.state;

import moldau.client.common.IsolationLevel;
import moldau.client.common.utils.Bytes;

/// A versioned store of bytes: a put has a timestamp.
public interface VersionedBytesStore
        extends KeyValueStore<Bytes, byte[]>, TimestampedBytesStore {
    /// @return until when the new version is valid, or one of the codes of [VersionedKeyValueStore]
    long put(Bytes key, byte[] value, long timestamp);

    /// The version valid at a time, as `i64 timestamp, value`.
    byte[] get(Bytes key, long asOfTimestamp);

    byte[] delete(Bytes key, long timestamp);

    @Override
    default VersionedBytesStore readOnly(IsolationLevel isolationLevel) {
        return this;
    }
}
