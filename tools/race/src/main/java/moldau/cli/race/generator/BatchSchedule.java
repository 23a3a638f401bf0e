package moldau.cli.race.generator;

/// The scheduled send times of a run's batches. At a fixed rate, they do not depend on the brokers, which avoids
/// coordinated omission: a stall counts for every batch that it delays, even beyond the run's end.
final class BatchSchedule {
    private final long beganNanos;
    /// The time between two batches; zero to send as fast as possible.
    private final double intervalNanos;
    private boolean hasEnded;
    private long endedNanos;

    /// @param batchesPerSecond infinite for as many as the brokers take
    BatchSchedule(long beganNanos, double batchesPerSecond) {
        assert batchesPerSecond > 0 : batchesPerSecond;
        this.beganNanos = beganNanos;
        intervalNanos = 1e9 / batchesPerSecond;
    }

    boolean hasFixedRate() {
        return intervalNanos > 0;
    }

    /// Returns a batch's scheduled send time. Batches are numbered from 0 across all connections.
    long dueNanos(long number) {
        return beganNanos + (long) (number * intervalNanos);
    }

    boolean isDue(long number, long nowNanos) {
        if (!hasFixedRate()) return !hasEnded;
        return dueNanos(number) - (hasEnded ? endedNanos : nowNanos) <= 0;
    }

    long nanosUntilNext(long nowNanos) {
        return dueNanos((long) ((nowNanos - beganNanos) / intervalNanos) + 1) - nowNanos;
    }

    void end(long nowNanos) {
        hasEnded = true;
        endedNanos = nowNanos;
    }

    boolean hasEnded() {
        return hasEnded;
    }
}
