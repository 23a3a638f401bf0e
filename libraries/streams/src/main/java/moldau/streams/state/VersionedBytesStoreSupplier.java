package moldau.streams.state;

/// Creates versioned stores of bytes.
public interface VersionedBytesStoreSupplier extends KeyValueBytesStoreSupplier {
    long historyRetentionMs();
}
