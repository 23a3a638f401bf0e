package moldau.client.parallel;

/// Which earlier records have to be done before a [ParallelConsumer] begins with a record.
public enum ProcessingOrder {
    /// Those of its partition whose key has the same bytes. A record without a key waits for none.
    KEY,
    /// All of its partition.
    PARTITION,
    /// None.
    UNORDERED
}
