package moldau.streams.engine.dsl;

/// The operator that produces a table, as downstream operators see it.
interface Rows<K, V> {
    /// Requests that the table's updates include the old value.
    ///
    /// @param force whether to materialize the table if that is necessary
    /// @return whether updates now include old values
    boolean sendOldValues(boolean force);

    /// Returns a way for joins to look up rows by key. This may materialize the table.
    RowLookup.Source<K, V> lookups();

    /// Whether the table is versioned, so that it also forwards updates that are older than a row's latest version.
    boolean isVersioned();

    /// Whether [#isVersioned] depends on the parent table, because this one is not materialized. An operator that
    /// requires or forbids a versioned table then fails when the topology is built, instead of in its DSL call.
    default boolean inheritsVersions() {
        return false;
    }
}
