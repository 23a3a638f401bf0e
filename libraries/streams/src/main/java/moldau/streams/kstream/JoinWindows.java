package moldau.streams.kstream;

import java.time.Duration;
import java.util.Map;
import java.util.Objects;

/// How far apart in time two records may be in order to be joined. The other stream's record may be at most `beforeMs`
/// before and `afterMs` after this stream's. Either value may be negative, but their sum may not.
public final class JoinWindows extends Windows<Window> {
    private static final long DAY_MS = 86_400_000;

    public final long beforeMs;
    public final long afterMs;
    private final long graceMs;
    private final boolean waitsForPartners;

    private JoinWindows(long beforeMs, long afterMs, long graceMs, boolean waitsForPartners) {
        if (beforeMs + afterMs < 0) {
            throw new IllegalArgumentException(
                    "A window from " + beforeMs + " ms before to " + afterMs
                            + " ms after a record is empty, or too long to be milliseconds.");
        }
        this.beforeMs = beforeMs;
        this.afterMs = afterMs;
        this.graceMs = graceMs;
        this.waitsForPartners = waitsForPartners;
    }

    /// Creates windows of this difference in both directions, which accept late records until they are a day old. A
    /// left or outer join emits an unmatched record at once, even if a match arrives later.
    @Deprecated
    public static JoinWindows of(Duration timeDifference) throws IllegalArgumentException {
        long ms = Millis.of(timeDifference, "timeDifference");
        return new JoinWindows(ms, ms, ms > DAY_MS ? 0 : Math.max(0, DAY_MS - 2 * ms), false);
    }

    /// Returns windows like those of [#of], with another grace period.
    @Deprecated
    public JoinWindows grace(Duration afterWindowEnd) throws IllegalArgumentException {
        if (waitsForPartners) {
            throw new IllegalStateException("These windows have their grace period already. Give it to"
                    + " ofTimeDifferenceAndGrace; grace() is for windows of JoinWindows.of.");
        }
        return new JoinWindows(beforeMs, afterMs, Millis.grace(afterWindowEnd), false);
    }

    /// Returns whether a left or outer join holds back an unmatched record until no match can arrive any more.
    public boolean waitsForPartners() {
        return waitsForPartners;
    }

    /// Creates windows of this difference in both directions, which accept late records during a grace period.
    public static JoinWindows ofTimeDifferenceAndGrace(
            Duration timeDifference, Duration afterWindowEnd) {
        long ms = Millis.of(timeDifference, "timeDifference");
        return new JoinWindows(ms, ms, Millis.grace(afterWindowEnd), true);
    }

    /// Creates windows of this difference in both directions, which drop late records.
    public static JoinWindows ofTimeDifferenceWithNoGrace(Duration timeDifference) {
        return ofTimeDifferenceAndGrace(timeDifference, Duration.ZERO);
    }

    /// Returns a copy with another limit for earlier records.
    public JoinWindows before(Duration timeDifference) throws IllegalArgumentException {
        return new JoinWindows(Millis.of(timeDifference, "timeDifference"), afterMs, graceMs, waitsForPartners);
    }

    /// Returns a copy with another limit for later records.
    public JoinWindows after(Duration timeDifference) throws IllegalArgumentException {
        return new JoinWindows(beforeMs, Millis.of(timeDifference, "timeDifference"), graceMs, waitsForPartners);
    }

    /// Is not supported, because join windows are defined by records and not by fixed times.
    @Override
    public Map<Long, Window> windowsFor(long timestamp) {
        throw new UnsupportedOperationException(
                "Join windows are relative to records, so windowsFor() is not supported.");
    }

    @Override
    public long size() {
        return beforeMs + afterMs;
    }

    @Override
    public long gracePeriodMs() {
        return graceMs;
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof JoinWindows that && beforeMs == that.beforeMs
                && afterMs == that.afterMs && graceMs == that.graceMs;
    }

    @Override
    public int hashCode() {
        return Objects.hash(beforeMs, afterMs, graceMs);
    }

    @Override
    public String toString() {
        return "JoinWindows{beforeMs=" + beforeMs + ", afterMs=" + afterMs + ", graceMs="
                + graceMs + "}";
    }
}
