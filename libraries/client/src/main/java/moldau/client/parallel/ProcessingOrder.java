package moldau.client.parallel;

/// Which earlier records must be finished before a [ParallelConsumer] starts a record.
public enum ProcessingOrder {
    /// A record waits for those of its partition whose key has the same bytes. A record without a key does not wait.
    KEY,
    /// A record waits for all earlier records of its partition.
    PARTITION,
    /// No record waits.
    UNORDERED
}
