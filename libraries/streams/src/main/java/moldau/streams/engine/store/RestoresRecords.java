package moldau.streams.engine.store;

import moldau.client.common.header.Headers;
import moldau.client.common.header.internals.RecordHeaders;
import moldau.streams.processor.StateRestoreCallback;

/// A restore callback that also receives each changelog record's timestamp and headers.
public interface RestoresRecords extends StateRestoreCallback {
    /// @param value null deletes
    void restore(byte[] key, byte[] value, long timestampMs, Headers headers);

    @Override
    default void restore(byte[] key, byte[] value) {
        restore(key, value, -1, new RecordHeaders());
    }
}
