package moldau.base.metrics;

/// The distribution of the values added in the last 30 to 60 seconds. Unlike [Recent], it does not depend on when it
/// was last read, so it suits a reader that comes rarely. Adding allocates nothing. Not thread-safe.
public final class RecentHistogram {
    private static final long HALF_NANOS = 30_000_000_000L;

    /// When the current half of the window began.
    private long sinceNanos;
    private Histogram current = new Histogram();
    private Histogram before = new Histogram();

    public RecentHistogram(long nowNanos) {
        sinceNanos = nowNanos;
    }

    public void add(long value, long nowNanos) {
        turn(nowNanos);
        current.add(value);
    }

    public HistogramSnapshot snapshot(long nowNanos) {
        turn(nowNanos);
        return HistogramSnapshot.of(before).plus(HistogramSnapshot.of(current));
    }

    private void turn(long nowNanos) {
        long halves = (nowNanos - sinceNanos) / HALF_NANOS;
        if (halves <= 0) return;
        Histogram oldest = before;
        before = current;
        current = oldest;
        current.clear();
        if (halves > 1) before.clear();
        sinceNanos += halves * HALF_NANOS;
    }
}
