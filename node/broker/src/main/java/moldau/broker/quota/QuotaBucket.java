package moldau.broker.quota;

import moldau.base.metrics.RecentSum;

/// What those who share one quota have left of it. It fills at their rate, up to a burst; what is used is taken after
/// the fact, so it may go into debt, and who uses it then waits until that is paid. Shared by loops.
public final class QuotaBucket {
    private final double burstSeconds;
    private final RecentSum used;
    private final RecentSum throttledMs;
    private double perSecond;
    private double tokens;
    private long filledNanos;
    private long usedNanos;

    /// A full one.
    ///
    /// @param burstSeconds so many seconds' worth may be saved up
    public QuotaBucket(double perSecond, double burstSeconds, long nowNanos) {
        this.perSecond = perSecond;
        this.burstSeconds = burstSeconds;
        this.tokens = burst();
        this.filledNanos = nowNanos;
        this.usedNanos = nowNanos;
        this.used = new RecentSum(nowNanos);
        this.throttledMs = new RecentSum(nowNanos);
    }

    /// Its quota from now on. A debt is paid at the new rate; savings are cut to the new burst.
    public synchronized QuotaBucket limit(double rate, long nowNanos) {
        if (rate == perSecond) return this;
        fill(nowNanos);
        perSecond = rate;
        tokens = Math.min(tokens, burst());
        return this;
    }

    synchronized double perSecond() {
        return perSecond;
    }

    synchronized double burst() {
        return perSecond * burstSeconds;
    }

    /// @return what is left; less than 0 is a debt
    public synchronized double take(double amount, long nowNanos) {
        fill(nowNanos);
        used.add(amount, nowNanos);
        usedNanos = nowNanos;
        tokens -= amount;
        return tokens;
    }

    /// As [#take], but a debt does not grow beyond one burst: for what cannot be held up for as long as it takes.
    synchronized void takeForgivingly(double amount, long nowNanos) {
        tokens = Math.max(take(amount, nowNanos), -burst());
    }

    /// Takes one unless that would make a debt.
    synchronized boolean takeIfLeft(long nowNanos) {
        if (left(nowNanos) < 1) return false;
        take(1, nowNanos);
        return true;
    }

    public synchronized double left(long nowNanos) {
        fill(nowNanos);
        return tokens;
    }

    /// How long it takes to pay the debt; 0 without one.
    synchronized int debtMs(long nowNanos) {
        fill(nowNanos);
        return tokens >= 0 ? 0 : (int) Math.min(Integer.MAX_VALUE, Math.round(-tokens / perSecond * 1_000));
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

    /// Loops look at the clock before they have the lock, so a time may be a little older than the last.
    private void fill(long nowNanos) {
        if (nowNanos - filledNanos <= 0) return;
        tokens = Math.min(burst(), tokens + (nowNanos - filledNanos) / 1e9 * perSecond);
        filledNanos = nowNanos;
    }
}
