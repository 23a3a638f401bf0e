package moldau.records.json;

/// Is called before memory is allocated for a record, and throws if none is available. A node uses it to limit
/// decoding, whose memory can far exceed the record's size.
@FunctionalInterface
public interface MemoryMeter {
    /// No limit, for code that does not share a broker's heap.
    MemoryMeter UNLIMITED = _ -> { };

    void need(long bytes);
}
