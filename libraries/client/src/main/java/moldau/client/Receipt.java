package moldau.client;

/// Hears what became of one record that was sent, on the producer's loop, where it must not block. For
/// programs that send many records and need no future for each.
public interface Receipt {
    /// @param offset -1 where the broker does not tell: acks 0, or a repetition of what it has
    /// @param timestampMs the record's, or the broker's if the topic has append times
    void written(TopicPartition partition, long offset, long timestampMs);

    /// @param why [Refused] or [Unreachable]
    void refused(RuntimeException why);
}
