package moldau.streams.query;

/// The position that a store must have reached in order to answer a query.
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
