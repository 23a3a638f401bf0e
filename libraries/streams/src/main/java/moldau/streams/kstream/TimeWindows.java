package moldau.streams.kstream;

import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import moldau.streams.kstream.internals.TimeWindow;

/// Windows of a fixed size, aligned to the epoch. Tumbling windows follow one another. Hopping windows start at every
/// multiple of `advanceBy`, and so overlap. A window includes its start and excludes its end.
public final class TimeWindows extends Windows<TimeWindow> {
    public final long sizeMs;
    public final long advanceMs;
    private final long graceMs;

    private TimeWindows(long sizeMs, long advanceMs, long graceMs) {
        this.sizeMs = sizeMs;
        this.advanceMs = advanceMs;
        this.graceMs = graceMs;
    }

    /// Creates tumbling windows that drop records which arrive after their end.
    public static TimeWindows ofSizeWithNoGrace(Duration size) throws IllegalArgumentException {
        return ofSizeAndGrace(size, Duration.ZERO);
    }

    /// Creates tumbling windows that accept late records for a grace period after their end.
    public static TimeWindows ofSizeAndGrace(Duration size, Duration afterWindowEnd)
            throws IllegalArgumentException {
        long sizeMs = Millis.of(size, "size");
        if (sizeMs <= 0) {
            throw new IllegalArgumentException("The window size must be 1 ms or more, not " + size);
        }
        return new TimeWindows(sizeMs, sizeMs, Millis.grace(afterWindowEnd));
    }

    /// Returns hopping windows of the same size, which start at every multiple of `advance`.
    public TimeWindows advanceBy(Duration advance) {
        long ms = Millis.of(advance, "advance");
        if (ms <= 0 || ms > sizeMs) {
            throw new IllegalArgumentException("With a window size of " + sizeMs
                    + " ms, the advance must be between 1 and " + sizeMs + " ms, not " + ms + " ms.");
        }
        return new TimeWindows(sizeMs, ms, graceMs);
    }

    /// Returns the start of the earliest window that contains the timestamp.
    public long firstStart(long timestamp) {
        return Math.max(0, timestamp - sizeMs + advanceMs) / advanceMs * advanceMs;
    }

    @Override
    public Map<Long, TimeWindow> windowsFor(long timestamp) {
        Map<Long, TimeWindow> windows = new LinkedHashMap<>();
        for (long start = firstStart(timestamp); start >= 0 && start <= timestamp; start += advanceMs) {
            windows.put(start, TimeWindow.ofSize(start, sizeMs));
        }
        return windows;
    }

    @Override
    public long size() {
        return sizeMs;
    }

    @Override
    public long gracePeriodMs() {
        return graceMs;
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof TimeWindows that && sizeMs == that.sizeMs
                && advanceMs == that.advanceMs && graceMs == that.graceMs;
    }

    @Override
    public int hashCode() {
        return Objects.hash(sizeMs, advanceMs, graceMs);
    }

    @Override
    public String toString() {
        return "TimeWindows{sizeMs=" + sizeMs + ", advanceMs=" + advanceMs + ", graceMs="
                + graceMs + "}";
    }
}
