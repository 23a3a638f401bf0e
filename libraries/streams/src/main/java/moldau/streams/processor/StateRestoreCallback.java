package moldau.streams.processor;

/// Puts one record of a changelog back into a store.
public interface StateRestoreCallback {
    /// @param value null deletes
    void restore(byte[] key, byte[] value);
}
