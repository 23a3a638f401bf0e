package moldau.streams.kstream;

import java.time.Duration;
import java.util.Objects;

/// Windows of a fixed size that are aligned to the records. There is one window for each distinct set of a key's
/// records that fits into the time difference. Both ends are inclusive.
public final class SlidingWindows {
    private final long timeDifferenceMs;
    private final long graceMs;

    private SlidingWindows(long timeDifferenceMs, long graceMs) {
        this.timeDifferenceMs = timeDifferenceMs;
        this.graceMs = graceMs;
    }

    /// Creates windows that drop records which arrive after their end.
    public static SlidingWindows ofTimeDifferenceWithNoGrace(Duration timeDifference)
            throws IllegalArgumentException {
        return ofTimeDifferenceAndGrace(timeDifference, Duration.ZERO);
    }

    /// Creates windows that accept late records for a grace period after their end.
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
