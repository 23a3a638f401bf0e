package moldau.broker.tier;

import moldau.base.Allowance;
import moldau.base.Clock;

/// Limits the bytes per second to or from remote storage. It is a token bucket rather than a sampled rate, because one
/// segment may use up minutes of the quota. Thread-safe.
final class TierRate {
    private final Clock clock;
    private final Allowance bucket;

    /// @param burstSeconds so many seconds' worth may pass at once
    TierRate(Clock clock, long perSecond, double burstSeconds) {
        this.clock = clock;
        this.bucket = Allowance.full(perSecond, burstSeconds, clock.nowNanos());
    }

    synchronized void limit(long perSecond) {
        bucket.limit(perSecond, clock.nowNanos());
    }

    synchronized boolean isExceeded() {
        return bucket.left(clock.nowNanos()) < 0;
    }

    synchronized void record(long bytes) {
        bucket.take(bytes, clock.nowNanos());
    }

    /// Refunds bytes that were recorded but not sent.
    void takeBack(long bytes) {
        record(-bytes);
    }
}
