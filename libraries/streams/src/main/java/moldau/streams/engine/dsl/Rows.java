package moldau.streams.engine.dsl;

/// What a table is made of, as the operations below it see it.
interface Rows<K, V> {
    /// Asks that updates carry the value that they replace.
    ///
    /// @param force makes a store for that where there is none
    /// @return whether they do
    boolean sendOldValues(boolean force);

    /// Finds rows outside of updates, for joins. May make a store for that.
    RowLookup.Source<K, V> lookups();

    /// Whether updates come that are older than the newest one, for a history by time.
    boolean isVersioned();

    /// Whether that is known only from the tables above, as these rows are not stored. What must or must not have
    /// versions is then refused when the topology is built, not by the call that asks for it.
    default boolean inheritsVersions() {
        return false;
    }
}
