package moldau.streams.processor;

import java.util.Collection;
import moldau.streams.KeyValue;

/// Restores a store from its changelog, many records at a time.
public interface BatchingStateRestoreCallback extends StateRestoreCallback {
    /// Receives records in the changelog's order. A null value deletes its key.
    void restoreAll(Collection<KeyValue<byte[], byte[]>> records);

    @Override
    default void restore(byte[] key, byte[] value) {
        throw new UnsupportedOperationException("Records come in batches: see restoreAll.");
    }
}
