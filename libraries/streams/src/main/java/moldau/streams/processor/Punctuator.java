package moldau.streams.processor;

/// A callback that runs at intervals, between records.
public interface Punctuator {
    /// Is called when an interval has passed.
    ///
    /// @param timestamp the current time of the punctuator's clock
    void punctuate(long timestamp);
}
