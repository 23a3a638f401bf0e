package moldau.streams.kstream;

import java.time.Duration;
import java.util.Objects;

/// Windows of activity: records of a key that are no further apart than a gap share a session.
public final class SessionWindows {
    private final long gapMs;
    private final long graceMs;

    private SessionWindows(long gapMs, long graceMs) {
        this.gapMs = gapMs;
        this.graceMs = graceMs;
    }

    /// Sessions that drop every record later than their end and the gap.
    public static SessionWindows ofInactivityGapWithNoGrace(Duration inactivityGap) {
        return ofInactivityGapAndGrace(inactivityGap, Duration.ZERO);
    }

    /// Sessions that take late records for some time after their end and the gap.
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

    /// Milliseconds without records that end a session.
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
