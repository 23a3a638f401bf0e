package moldau.streams.kstream;

import java.time.Duration;
import java.util.Objects;

/// Windows that follow the records: one for each set of records of a key that lie no further apart
/// than a difference in time. Both ends are included.
public final class SlidingWindows {
    private final long timeDifferenceMs;
    private final long graceMs;

    private SlidingWindows(long timeDifferenceMs, long graceMs) {
        this.timeDifferenceMs = timeDifferenceMs;
        this.graceMs = graceMs;
    }

    /// Windows that drop every record later than their end.
    public static SlidingWindows ofTimeDifferenceWithNoGrace(Duration timeDifference)
            throws IllegalArgumentException {
        return ofTimeDifferenceAndGrace(timeDifference, Duration.ZERO);
    }

    /// Windows that take late records for some time after their end.
    public static SlidingWindows ofTimeDifferenceAndGrace(Duration timeDifference, Duration grace)
            throws IllegalArgumentException {
        long differenceMs = Millis.of(timeDifference, "timeDifference");
        if (differenceMs < 0) {
            throw new IllegalArgumentException("The time difference must be 0 ms or more, not " + timeDifference);
        }
        return new SlidingWindows(differenceMs, Millis.grace(grace));
    }

    public long timeDifferenceMs() {
        return timeDifferenceMs;
    }

    public long gracePeriodMs() {
        return graceMs;
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof SlidingWindows that && timeDifferenceMs == that.timeDifferenceMs
                && graceMs == that.graceMs;
    }

    @Override
    public int hashCode() {
        return Objects.hash(timeDifferenceMs, graceMs);
    }

    @Override
    public String toString() {
        return "SlidingWindows{sizeMs=" + timeDifferenceMs + ", graceMs=" + graceMs + "}";
    }
}
