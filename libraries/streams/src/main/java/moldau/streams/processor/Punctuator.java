package moldau.streams.processor;

/// Called at intervals, between records.
public interface Punctuator {
    /// @param timestamp now, by the clock it was scheduled with
    void punctuate(long timestamp);
}
