package moldau.streams.engine.dsl;

/// An update of a table's row, as it is forwarded downstream.
///
/// @param newValue null if the row was deleted
/// @param oldValue the previous value; also null if no downstream operator needs old values
/// @param isLatest false for an out-of-order update of a versioned table
record Change<V>(V newValue, V oldValue, boolean isLatest) {
    Change(V newValue, V oldValue) {
        this(newValue, oldValue, true);
    }
}
