package moldau.streams.kstream.internals;

import moldau.streams.kstream.Window;

/// A window of a fixed size. Its end is exclusive.
public class TimeWindow extends Window {
    public TimeWindow(long startMs, long endMs) {
        super(startMs, endMs);
        if (startMs == endMs) {
            throw new IllegalArgumentException("A window cannot begin and end at the same time, " + startMs + ".");
        }
    }

    /// Creates a window of `sizeMs` from `startMs`. It is shortened if its end would overflow.
    public static TimeWindow ofSize(long startMs, long sizeMs) {
        long endMs = startMs + sizeMs;
        return new TimeWindow(startMs, endMs < 0 ? Long.MAX_VALUE : endMs);
    }

    @Override
    public boolean overlap(Window other) {
        if (getClass() != other.getClass()) {
            throw new IllegalArgumentException("Only windows of one kind can overlap, and the other is a "
                    + other.getClass().getName());
        }
        return startMs < other.end() && other.start() < endMs;
    }
}
