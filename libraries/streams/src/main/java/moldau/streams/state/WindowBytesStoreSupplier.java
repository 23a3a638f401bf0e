package moldau.streams.state;

import moldau.client.common.utils.Bytes;

/// Makes window stores of bytes.
public interface WindowBytesStoreSupplier extends StoreSupplier<WindowStore<Bytes, byte[]>> {
    /// Entries are kept and dropped in lots of this much time.
    long segmentIntervalMs();

    long windowSize();

    /// Whether one key may have several entries at one time, as joins need it.
    boolean retainDuplicates();

    long retentionPeriod();
}
