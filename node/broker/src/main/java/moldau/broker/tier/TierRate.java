package moldau.broker.tier;

import moldau.base.Allowance;
import moldau.base.Clock;

/// How many bytes a second may go to the tier, or come from it. A segment may be worth minutes of the rate, so it is
/// a debt that has to be paid, and no sample that is forgotten after some seconds. Shared by loops.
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

    /// What was recorded was not sent after all.
    void takeBack(long bytes) {
        record(-bytes);
    }
}
