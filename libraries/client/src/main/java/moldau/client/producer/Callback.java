package moldau.client.producer;

/// Hears what became of a record, on the producer's own thread, where it must not block.
public interface Callback {
    /// @param metadata where the record went; its offset is -1 if it was not written
    /// @param exception why it was not written, or null
    void onCompletion(RecordMetadata metadata, Exception exception);
}
