package moldau.streams.processor;

/// The clock that triggers a punctuator.
public enum PunctuationType {
    /// The largest timestamp that the task has seen. It does not advance while no records arrive.
    STREAM_TIME,
    /// The machine's clock.
    WALL_CLOCK_TIME
}
