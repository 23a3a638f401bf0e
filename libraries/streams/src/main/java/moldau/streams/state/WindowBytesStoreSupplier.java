package moldau.streams.state;

import moldau.client.common.utils.Bytes;

/// Creates window stores of bytes.
public interface WindowBytesStoreSupplier extends StoreSupplier<WindowStore<Bytes, byte[]>> {
    /// Returns the time span of a segment. Expired entries are deleted a segment at a time.
    long segmentIntervalMs();

    long windowSize();

    /// Returns whether a key may have several entries with the same timestamp, as joins require.
    boolean retainDuplicates();

    long retentionPeriod();
}
