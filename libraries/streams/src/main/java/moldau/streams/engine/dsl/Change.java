package moldau.streams.engine.dsl;

/// An update of a table's row on its way to other operations.
///
/// @param newValue null if the row was deleted
/// @param oldValue what the row was before; null too if nobody below asked for it
/// @param isLatest false for an update of a versioned table that a newer one has already replaced
record Change<V>(V newValue, V oldValue, boolean isLatest) {
    Change(V newValue, V oldValue) {
        this(newValue, oldValue, true);
    }
}
