package moldau.streams.state;

import moldau.client.common.utils.Bytes;

/// Makes session stores of bytes.
public interface SessionBytesStoreSupplier extends StoreSupplier<SessionStore<Bytes, byte[]>> {
    /// Entries are kept and dropped in lots of this much time.
    long segmentIntervalMs();

    long retentionPeriod();
}
