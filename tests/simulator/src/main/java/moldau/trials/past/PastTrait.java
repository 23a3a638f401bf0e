package moldau.trials.past;

/// What has happened to a topic. Without any of these, it has the records of the last hours at consecutive offsets,
/// and retention has removed billions before them.
public enum PastTrait {
    /// Retention has removed all records.
    EXPIRED,
    /// Its records are up to five years old.
    KEPT_FOR_YEARS,
    /// Most of its partitions begin in the message formats 0 and 1, and some never left them.
    OLD_FORMATS,
    /// Apache Kafka has compacted it. It starts at offset 0, and has empty segments, empty batches, and gaps within
    /// batches, within segments and between segments.
    COMPACTED,
    /// Some records were written in transactions, and some of those were aborted.
    TRANSACTIONS,
    /// Its first record lies beyond offset 2^32, and not just anywhere near a limit.
    BEYOND_32_BITS
}
