package moldau.base.metrics;

/// The rate, mean and maximum of the values added in the last five to ten seconds. Adding is cheap, and an idle
/// instance costs nothing. Not thread-safe.
public final class RecentSum {
    private static final long HALF_NANOS = 5_000_000_000L;

    /// When the current five-second half of the window began.
    private long sinceNanos;
    private double sum;
    private long count;
    private double sumBefore;
    private long countBefore;
    private double max;
    private double maxBefore;

    public RecentSum(long nowNanos) {
        sinceNanos = nowNanos;
    }

    public void add(double value, long nowNanos) {
        turn(nowNanos);
        sum += value;
        count++;
        max = Math.max(max, value);
    }

    public double perSecond(long nowNanos) {
        turn(nowNanos);
        return (sumBefore + sum) * 1e9 / (HALF_NANOS + Math.max(0, nowNanos - sinceNanos));
    }

    /// @return 0 if nothing was added lately
    public double mean(long nowNanos) {
        turn(nowNanos);
        return countBefore + count == 0 ? 0 : (sumBefore + sum) / (countBefore + count);
    }

    /// @return 0 if nothing was added lately
    public double max(long nowNanos) {
        turn(nowNanos);
        return Math.max(max, maxBefore);
    }

    private void turn(long nowNanos) {
        long halves = (nowNanos - sinceNanos) / HALF_NANOS;
        if (halves <= 0) return;
        sumBefore = halves == 1 ? sum : 0;
        countBefore = halves == 1 ? count : 0;
        maxBefore = halves == 1 ? max : 0;
        max = 0;
        sum = 0;
        count = 0;
        sinceNanos += halves * HALF_NANOS;
    }
}
