package moldau.streams.engine.task;

/// Why an operator or a store has skipped a record.
public enum Drop {
    /// It lacks a key or a value that the operator needs.
    INCOMPLETE,
    /// Its window has closed, or it is older than what its store keeps.
    LATE,
    /// A newer update of its row makes it needless, so no result is missing.
    SUPERSEDED
}
