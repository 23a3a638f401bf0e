package moldau.client.engine.producer;

/// Receives a producer's events for its metrics, once per batch or request and never per record. Calls come from any
/// thread, some under the producer's lock, so they must not block.
public interface SendObserver {
    SendObserver NOBODY = new SendObserver() {};

    /// A batch leaves, for the first time or again.
    ///
    /// @param plainBytes before compression
    /// @param recordBytesMax of its largest record, with the header of a batch
    default void batchSent(String topic, int records, int bytes, int plainBytes, int recordBytesMax,
            long queuedNanos) {}

    default void requestSent() {}

    default void requestAnswered(int broker, long latencyNanos, int throttleMs) {}

    default void retried(String topic, int records) {}

    default void failed(String topic, int records) {}

    default void split() {}

    default void waitedForTopic(long nanos) {}

    default void waitedForRoom(long nanos) {}
}
