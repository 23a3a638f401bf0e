package moldau.streams.kstream;

/// A table of which each instance holds all rows, so that any stream can be joined with it without
/// repartitioning.
public interface GlobalKTable<K, V> {
    /// Returns the name of the store under which the table can be queried, or null.
    String queryableStoreName();
}
