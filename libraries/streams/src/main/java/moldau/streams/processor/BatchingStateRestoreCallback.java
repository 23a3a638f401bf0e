package moldau.streams.processor;

import java.util.Collection;
import moldau.streams.KeyValue;

/// Puts what a changelog holds back into a store, many records at a time.
public interface BatchingStateRestoreCallback extends StateRestoreCallback {
    /// Called with records in the changelog's order; a null value deletes.
    void restoreAll(Collection<KeyValue<byte[], byte[]>> records);

    @Override
    default void restore(byte[] key, byte[] value) {
        throw new UnsupportedOperationException("Records come in batches: see restoreAll.");
    }
}
