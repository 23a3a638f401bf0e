package moldau.streams.kstream;

import java.time.Duration;
import java.util.Map;
import java.util.Objects;

/// How far apart two records may be to be joined: the other record lies at most `beforeMs` before
/// and at most `afterMs` after the record of this stream. Either may be negative, not their sum.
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

    /// Records up to this difference before or after, and late ones until the window is a day old. A left or outer
    /// join gives a record without a partner on at once, even if one comes later.
    @Deprecated
    public static JoinWindows of(Duration timeDifference) throws IllegalArgumentException {
        long ms = Millis.of(timeDifference, "timeDifference");
        return new JoinWindows(ms, ms, ms > DAY_MS ? 0 : Math.max(0, DAY_MS - 2 * ms), false);
    }

    /// Windows of [#of] with another time for late records.
    @Deprecated
    public JoinWindows grace(Duration afterWindowEnd) throws IllegalArgumentException {
        if (waitsForPartners) {
            throw new IllegalStateException("These windows have their grace period already. Give it to"
                    + " ofTimeDifferenceAndGrace; grace() is for windows of JoinWindows.of.");
        }
        return new JoinWindows(beforeMs, afterMs, Millis.grace(afterWindowEnd), false);
    }

    /// Whether a left or outer join gives a record without a partner on only when none can come any more.
    public boolean waitsForPartners() {
        return waitsForPartners;
    }

    /// Records up to this difference before or after; late ones are taken for some time.
    public static JoinWindows ofTimeDifferenceAndGrace(
            Duration timeDifference, Duration afterWindowEnd) {
        long ms = Millis.of(timeDifference, "timeDifference");
        return new JoinWindows(ms, ms, Millis.grace(afterWindowEnd), true);
    }

    /// Records up to this difference before or after; late ones are dropped.
    public static JoinWindows ofTimeDifferenceWithNoGrace(Duration timeDifference) {
        return ofTimeDifferenceAndGrace(timeDifference, Duration.ZERO);
    }

    /// The same with another limit for records that lie before.
    public JoinWindows before(Duration timeDifference) throws IllegalArgumentException {
        return new JoinWindows(Millis.of(timeDifference, "timeDifference"), afterMs, graceMs, waitsForPartners);
    }

    /// The same with another limit for records that lie after.
    public JoinWindows after(Duration timeDifference) throws IllegalArgumentException {
        return new JoinWindows(beforeMs, Millis.of(timeDifference, "timeDifference"), graceMs, waitsForPartners);
    }

    /// Not defined: windows of joins lie around records.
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
