package moldau.client;

/// Receives the result of a send, for programs that do not need a future for each record. It is called on the
/// producer's event loop, so it must not block.
public interface Receipt {
    /// Is called when the record has been written.
    ///
    /// @param offset -1 if the broker does not report it, as with `acks=0` or for a duplicate
    /// @param timestampMs the record's timestamp, or the broker's time if the topic uses `LogAppendTime`
    void written(TopicPartition partition, long offset, long timestampMs);

    /// Is called when the record has failed.
    ///
    /// @param why a [Refused] or an [Unreachable]
    void refused(RuntimeException why);
}
