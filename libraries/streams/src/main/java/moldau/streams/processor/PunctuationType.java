package moldau.streams.processor;

/// The clock that punctuators go by.
public enum PunctuationType {
    /// The largest timestamp seen: stands still while no records come.
    STREAM_TIME,
    /// The machine's clock.
    WALL_CLOCK_TIME
}
