package moldau.streams;

import java.util.Objects;

/// How far a store is behind its changelog.
public class LagInfo {
    private final long currentOffsetPosition;
    private final long endOffsetPosition;

    public LagInfo(long currentOffsetPosition, long endOffsetPosition) {
        this.currentOffsetPosition = currentOffsetPosition;
        this.endOffsetPosition = endOffsetPosition;
    }

    public long currentOffsetPosition() {
        return currentOffsetPosition;
    }

    public long endOffsetPosition() {
        return endOffsetPosition;
    }

    public long offsetLag() {
        return Math.max(0, endOffsetPosition - currentOffsetPosition);
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof LagInfo that && currentOffsetPosition == that.currentOffsetPosition
                && endOffsetPosition == that.endOffsetPosition;
    }

    @Override
    public int hashCode() {
        return Objects.hash(currentOffsetPosition, endOffsetPosition);
    }

    @Override
    public String toString() {
        return "LagInfo {currentOffsetPosition=" + currentOffsetPosition + ", endOffsetPosition="
                + endOffsetPosition + ", offsetLag=" + offsetLag() + "}";
    }
}
