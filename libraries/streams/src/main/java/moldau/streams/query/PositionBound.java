package moldau.streams.query;

/// How fresh an answer must be.
public class PositionBound {
    private final Position position;

    private PositionBound(Position position) {
        this.position = position;
    }

    /// Whatever the store has.
    public static PositionBound unbounded() {
        return new PositionBound(Position.emptyPosition());
    }

    /// The store must have read at least as far.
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
