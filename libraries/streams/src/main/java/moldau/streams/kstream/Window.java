package moldau.streams.kstream;

import java.time.Instant;

/// A time range by which records are grouped.
public abstract class Window {
    protected final long startMs;
    protected final long endMs;

    /// Creates a window.
    ///
    /// @param startMs must not be negative
    /// @param endMs must not be before `startMs`
    public Window(long startMs, long endMs) {
        if (startMs < 0) {
            throw new IllegalArgumentException("The window start cannot be negative: " + startMs);
        }
        if (endMs < startMs) {
            throw new IllegalArgumentException(
                    "A window that begins at " + startMs + " cannot end at " + endMs);
        }
        this.startMs = startMs;
        this.endMs = endMs;
    }

    public long start() {
        return startMs;
    }

    public long end() {
        return endMs;
    }

    public Instant startTime() {
        return Instant.ofEpochMilli(startMs);
    }

    public Instant endTime() {
        return Instant.ofEpochMilli(endMs);
    }

    /// Returns whether the windows overlap. Both must be of the same type.
    public abstract boolean overlap(Window other);

    @Override
    public boolean equals(Object other) {
        return other != null && getClass() == other.getClass()
                && startMs == ((Window) other).startMs && endMs == ((Window) other).endMs;
    }

    @Override
    public int hashCode() {
        return (int) ((startMs << 32 | endMs) % 0xFFFFFFFFL);
    }

    @Override
    public String toString() {
        return "Window{startMs=" + startMs + ", endMs=" + endMs + "}";
    }
}
