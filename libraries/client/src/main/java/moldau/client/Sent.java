package moldau.client;

/// The position of a record that was written.
///
/// @param offset -1 if the broker does not report it, as with `acks=0` or for a duplicate
/// @param timestampMs the record's timestamp, or the broker's time if the topic uses `LogAppendTime`
public record Sent(String topic, int partition, long offset, long timestampMs) {}
