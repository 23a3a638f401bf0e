package moldau.streams.kstream;

import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import moldau.streams.kstream.internals.TimeWindow;

/// Windows of a fixed size, aligned to the epoch: tumbling ones, one after the other, or hopping
/// ones, which begin at every `advanceBy` and therefore overlap. Starts are included, ends are not.
public final class TimeWindows extends Windows<TimeWindow> {
    public final long sizeMs;
    public final long advanceMs;
    private final long graceMs;

    private TimeWindows(long sizeMs, long advanceMs, long graceMs) {
        this.sizeMs = sizeMs;
        this.advanceMs = advanceMs;
        this.graceMs = graceMs;
    }

    /// Tumbling windows that drop every record later than their end.
    public static TimeWindows ofSizeWithNoGrace(Duration size) throws IllegalArgumentException {
        return ofSizeAndGrace(size, Duration.ZERO);
    }

    /// Tumbling windows that take late records for some time after their end.
    public static TimeWindows ofSizeAndGrace(Duration size, Duration afterWindowEnd)
            throws IllegalArgumentException {
        long sizeMs = Millis.of(size, "size");
        if (sizeMs <= 0) {
            throw new IllegalArgumentException("The window size must be 1 ms or more, not " + size);
        }
        return new TimeWindows(sizeMs, sizeMs, Millis.grace(afterWindowEnd));
    }

    /// The same windows, one at every multiple of `advance`.
    public TimeWindows advanceBy(Duration advance) {
        long ms = Millis.of(advance, "advance");
        if (ms <= 0 || ms > sizeMs) {
            throw new IllegalArgumentException("With a window size of " + sizeMs
                    + " ms, the advance must be between 1 and " + sizeMs + " ms, not " + ms + " ms.");
        }
        return new TimeWindows(sizeMs, ms, graceMs);
    }

    /// Start of the earliest window that holds the moment.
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
