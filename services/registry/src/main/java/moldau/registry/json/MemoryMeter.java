package moldau.registry.json;

/// Is told of memory before it is taken for a record, and throws if there is none. A node limits by it what decoding
/// takes, of which a record's size says little.
@FunctionalInterface
public interface MemoryMeter {
    /// For a program of its own, whose heap is its own business.
    MemoryMeter UNLIMITED = _ -> { };

    void need(long bytes);
}
