package moldau.streams.query;

/// The position that a store must have reached in order to answer a query.
///
/// - A query fails with `NOT_UP_TO_BOUND` while a record within its bound is being processed, or waits in a cache that
///   the query does not read. The store's own cache is flushed at the next commit. For the cache of an earlier store,
///   the failed query causes a commit within about a second.
/// - A record that does not change the store does not move its position.
/// - A bound does not wait for results that `suppress` or a join with a grace period emits only at a later time.
///   If several processors write a store, it waits only for the caches before the first.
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
