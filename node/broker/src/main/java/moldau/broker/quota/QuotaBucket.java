package moldau.broker.quota;

import moldau.base.Allowance;
import moldau.base.Saturating;
import moldau.base.metrics.RecentSum;

/// The token bucket of the clients that share one quota. It makes an [Allowance] thread-safe, and keeps its metrics.
public final class QuotaBucket {
    /// The cap on accumulated debt. Clients that write once and disconnect are never throttled, so the debt could grow
    /// without limit. Others that share the quota must still be served within the default `delivery.timeout.ms`.
    private static final int EARLIER_DEBT_SECONDS_MAX = 60;

    private final Allowance allowance;
    private final RecentSum used;
    private final RecentSum throttledMs;
    private long usedNanos;

    /// Creates a full bucket.
    ///
    /// @param burstSeconds its capacity, in seconds of the rate
    public QuotaBucket(double perSecond, double burstSeconds, long nowNanos) {
        this.allowance = Allowance.full(perSecond, burstSeconds, nowNanos);
        this.usedNanos = nowNanos;
        this.used = new RecentSum(nowNanos);
        this.throttledMs = new RecentSum(nowNanos);
    }

    /// Changes the rate. A debt is repaid at the new rate, and saved tokens are capped at the new capacity.
    public synchronized QuotaBucket limit(double rate, long nowNanos) {
        allowance.limit(rate, nowNanos);
        return this;
    }

    synchronized double perSecond() {
        return allowance.perSecond();
    }

    synchronized double burst() {
        return allowance.burst();
    }

    /// @return what is left; less than 0 is a debt
    public synchronized double take(double amount, long nowNanos) {
        used.add(amount, nowNanos);
        usedNanos = nowNanos;
        return allowance.take(amount, nowNanos);
    }

    /// As [#take], but caps the debt at one burst. This is for request time, whose throttling is capped too.
    synchronized void takeWithCappedDebt(double amount, long nowNanos) {
        take(amount, nowNanos);
        allowance.forgive(0);
    }

    /// As [#take], for the bytes of a request or a response. Earlier debt is capped first, and these bytes count in
    /// full.
    synchronized double takeBytes(double amount, long nowNanos) {
        allowance.left(nowNanos);
        allowance.forgive(EARLIER_DEBT_SECONDS_MAX);
        return take(amount, nowNanos);
    }

    /// Takes one unless that would make a debt.
    synchronized boolean takeIfLeft(long nowNanos) {
        if (left(nowNanos) < 1) return false;
        take(1, nowNanos);
        return true;
    }

    public synchronized double left(long nowNanos) {
        return allowance.left(nowNanos);
    }

    /// How long it takes to pay the debt; 0 without one.
    synchronized int debtMs(long nowNanos) {
        return Saturating.toInt(Math.round(allowance.debtSeconds(nowNanos) * 1_000));
    }

    /// Records a throttle time, which may be 0.
    synchronized void throttled(int ms, long nowNanos) {
        throttledMs.add(ms, nowNanos);
    }

    /// Whether the bucket can be dropped, because it is full and has been idle for `idleNanos`.
    synchronized boolean isSpare(long idleNanos, long nowNanos) {
        return left(nowNanos) >= burst() && nowNanos - usedNanos >= idleNanos;
    }

    synchronized double usedPerSecond(long nowNanos) {
        return used.perSecond(nowNanos);
    }

    synchronized double meanThrottleMs(long nowNanos) {
        return throttledMs.mean(nowNanos);
    }
}
