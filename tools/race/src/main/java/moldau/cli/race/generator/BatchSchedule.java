package moldau.cli.race.generator;

/// When the batches of a run are due. At a fixed rate that does not depend on the brokers: a batch that cannot be sent
/// stays due, so a stall counts for every batch that it holds up, also after the run's end.
final class BatchSchedule {
    private final long beganNanos;
    /// Zero if batches are due whenever they can be sent.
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

    /// @param number of the batch among those of all connections, from 0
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
