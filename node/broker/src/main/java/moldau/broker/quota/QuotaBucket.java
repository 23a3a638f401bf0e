package moldau.broker.quota;

import moldau.base.Allowance;
import moldau.base.Saturating;
import moldau.base.metrics.RecentSum;

/// What those who share one quota have left of it. It is an [Allowance] that loops share, with the figures
/// that metrics show.
public final class QuotaBucket {
    /// Clients that write once and go never wait, so their debt could grow for ever. Those who share their quota must
    /// still be served within the default of `delivery.timeout.ms`.
    private static final int EARLIER_DEBT_SECONDS_MAX = 60;

    private final Allowance allowance;
    private final RecentSum used;
    private final RecentSum throttledMs;
    private long usedNanos;

    /// A full one.
    ///
    /// @param burstSeconds so many seconds' worth may be saved up
    public QuotaBucket(double perSecond, double burstSeconds, long nowNanos) {
        this.allowance = Allowance.full(perSecond, burstSeconds, nowNanos);
        this.usedNanos = nowNanos;
        this.used = new RecentSum(nowNanos);
        this.throttledMs = new RecentSum(nowNanos);
    }

    /// Its quota from now on. A debt is paid at the new rate; savings are cut to the new burst.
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

    /// As [#take], but a debt does not grow beyond one burst: for what cannot be held up for as long as it takes.
    synchronized void takeForgivingly(double amount, long nowNanos) {
        take(amount, nowNanos);
        allowance.forgive(0);
    }

    /// As [#take], for the bytes of a request or a response. These count in full, but not all of an earlier debt does.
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

    /// Somebody was told to wait so long, which may be 0.
    synchronized void throttled(int ms, long nowNanos) {
        throttledMs.add(ms, nowNanos);
    }

    /// Whether a new one would do as well, and it was not used for a while.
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
