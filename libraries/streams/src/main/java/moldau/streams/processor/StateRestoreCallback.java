package moldau.streams.processor;

/// Restores a store from its changelog, one record at a time.
public interface StateRestoreCallback {
    /// Applies one record. A null value deletes its key.
    void restore(byte[] key, byte[] value);
}
