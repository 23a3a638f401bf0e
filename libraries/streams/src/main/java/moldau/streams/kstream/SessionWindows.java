package moldau.streams.kstream;

import java.time.Duration;
import java.util.Objects;

/// Windows of activity. Records with the same key belong to one session as long as they are no further apart than the
/// inactivity gap.
public final class SessionWindows {
    private final long gapMs;
    private final long graceMs;

    private SessionWindows(long gapMs, long graceMs) {
        this.gapMs = gapMs;
        this.graceMs = graceMs;
    }

    /// Creates sessions that drop records which arrive after their end plus the gap.
    public static SessionWindows ofInactivityGapWithNoGrace(Duration inactivityGap) {
        return ofInactivityGapAndGrace(inactivityGap, Duration.ZERO);
    }

    /// Creates sessions that accept late records for a grace period after their end plus the gap.
    public static SessionWindows ofInactivityGapAndGrace(
            Duration inactivityGap, Duration afterWindowEnd) {
        long gapMs = Millis.of(inactivityGap, "inactivityGap");
        if (gapMs < 0) {
            throw new IllegalArgumentException("The inactivity gap must be 0 ms or more, not " + gapMs + ".");
        }
        return new SessionWindows(gapMs, Millis.grace(afterWindowEnd));
    }

    public long gracePeriodMs() {
        return graceMs;
    }

    /// Returns the milliseconds without records after which a session ends.
    public long inactivityGap() {
        return gapMs;
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof SessionWindows that && gapMs == that.gapMs
                && graceMs == that.graceMs;
    }

    @Override
    public int hashCode() {
        return Objects.hash(gapMs, graceMs);
    }

    @Override
    public String toString() {
        return "SessionWindows{gapMs=" + gapMs + ", graceMs=" + graceMs + "}";
    }
}
