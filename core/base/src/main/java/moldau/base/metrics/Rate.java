package moldau.base.metrics;

/// The per-second rate of a counter, as exponential moving averages over one, five and fifteen minutes. They are
/// computed when the metric is read, not when it is counted.
public final class Rate {
    private static final double SECOND = 1e9;
    /// The shortest interval between two updates of the rates.
    private static final double STEP_SECONDS = 5;
    private static final int[] MINUTES = {1, 5, 15};

    private final long startNanos;
    private final double[] rates = new double[MINUTES.length];
    private long lastCount;
    private long lastNanos;
    private boolean isFirst = true;

    /// @param startNanos when the count was 0
    public Rate(long startNanos) {
        this.startNanos = startNanos;
        this.lastNanos = startNanos;
    }

    /// @param count as of now
    public synchronized void seen(long count, long nowNanos) {
        double seconds = (nowNanos - lastNanos) / SECOND;
        if (seconds <= 0 || seconds < STEP_SECONDS && !isFirst) return;
        double now = Math.max(0, count - lastCount) / seconds;
        for (int i = 0; i < rates.length; i++) {
            double part = isFirst ? 1 : 1 - Math.exp(-seconds / (60.0 * MINUTES[i]));
            rates[i] += part * (now - rates[i]);
        }
        isFirst = false;
        lastCount = count;
        lastNanos = nowNanos;
    }

    /// @param minutes 1, 5 or 15
    public synchronized double over(int minutes) {
        for (int i = 0; i < rates.length; i++) if (MINUTES[i] == minutes) return rates[i];
        throw new IllegalArgumentException("no rate over " + minutes + " minutes");
    }
}
