package moldau.streams.state;

/// Makes versioned stores of bytes.
public interface VersionedBytesStoreSupplier extends KeyValueBytesStoreSupplier {
    long historyRetentionMs();
}
