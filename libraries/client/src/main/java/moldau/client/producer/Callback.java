package moldau.client.producer;

/// Receives the result of a send. It runs on the producer's own thread, so it must not block.
public interface Callback {
    /// Is called when the record has been written or has failed.
    ///
    /// @param metadata the record's position; its offset is -1 after a failure
    /// @param exception null on success
    void onCompletion(RecordMetadata metadata, Exception exception);
}
