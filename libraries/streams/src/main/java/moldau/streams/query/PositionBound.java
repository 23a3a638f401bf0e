package moldau.streams.query;

/// The position that a store must have reached in order to answer a query.
///
/// - A store reaches a record's offset with the first change that the record makes. If one record makes several, as in
///   a session store, a query can come between them. `READ_COMMITTED` avoids that for persistent stores.
/// - A record that does not change the store does not move its position.
/// - Caches, `suppress` and joins with a grace period pass records on out of order. A store after them, or a query that
///   skips the cache, can therefore lack an earlier record that is still held back.
/// - The position of a custom store is read after the result, and can be newer than it.
/// - An iterator can show changes that are newer than its result's position.
/// - Restoring from a changelog does not move the position, so a restored store reaches a bound only with its next
///   change. A global store's position does move, in all partitions of its topic.
public class PositionBound {
    private final Position position;

    private PositionBound(Position position) {
        this.position = position;
    }

    /// Accepts any position.
    public static PositionBound unbounded() {
        return new PositionBound(Position.emptyPosition());
    }

    /// Requires at least this position.
    public static PositionBound at(Position position) {
        return new PositionBound(position.copy());
    }

    public boolean isUnbounded() {
        return position.isEmpty();
    }

    public Position position() {
        return position;
    }

    @Override
    public String toString() {
        return isUnbounded()
                ? "PositionBound{unbounded}" : "PositionBound{position=" + position + "}";
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof PositionBound that && position.equals(that.position);
    }

    @Override
    public int hashCode() {
        throw new UnsupportedOperationException(
                "A Position is mutable, so it cannot be used as a key of a map or set.");
    }
}
