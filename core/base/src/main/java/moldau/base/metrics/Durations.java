package moldau.base.metrics;

/// The durations of an event that is too rare for a sliding window, such as an election.
public record Durations(long count, long sumMs, long maxMs) {
    public static final Durations NONE = new Durations(0, 0, 0);

    public Durations plus(long ms) {
        return plus(new Durations(1, ms, ms));
    }

    public Durations plus(Durations other) {
        return new Durations(count + other.count, sumMs + other.sumMs, Math.max(maxMs, other.maxMs));
    }

    /// Reports nothing if it has never happened.
    public void tell(Metric mean, Metric max, Readings to) {
        if (count == 0) return;
        to.value(mean, (double) sumMs / count);
        to.value(max, maxMs);
    }
}
