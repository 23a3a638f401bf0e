package moldau.streams.state;

import moldau.client.common.utils.Bytes;

/// Creates session stores of bytes.
public interface SessionBytesStoreSupplier extends StoreSupplier<SessionStore<Bytes, byte[]>> {
    /// Returns the time span of a segment. Expired entries are deleted a segment at a time.
    long segmentIntervalMs();

    long retentionPeriod();
}
