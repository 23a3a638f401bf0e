package moldau.base;

/// A token bucket: the arithmetic behind client quotas, replication throttles and the other rate limits. It fills at
/// a rate, up to a burst. What was used is taken afterwards, so the bucket may go into debt, and its user waits until
/// time has paid the debt. Its owner synchronizes.
public final class Allowance {
    private final double burstSeconds;
    private double perSecond;
    private double left;
    private long filledNanos;

    private Allowance(double perSecond, double burstSeconds, double left, long nowNanos) {
        assert perSecond >= 0 : perSecond;
        this.perSecond = perSecond;
        this.burstSeconds = burstSeconds;
        this.left = left;
        this.filledNanos = nowNanos;
    }

    /// Creates a full bucket.
    ///
    /// @param burstSeconds the bucket's capacity, in seconds of its rate
    public static Allowance full(double perSecond, double burstSeconds, long nowNanos) {
        return new Allowance(perSecond, burstSeconds, perSecond * burstSeconds, nowNanos);
    }

    /// As [#full], with nothing saved up yet.
    public static Allowance empty(double perSecond, double burstSeconds, long nowNanos) {
        return new Allowance(perSecond, burstSeconds, 0, nowNanos);
    }

    /// Changes the rate. A debt is paid at the new rate, and savings are cut to the new burst.
    public void limit(double rate, long nowNanos) {
        if (rate == perSecond) return;
        left = Math.min(left(nowNanos), rate * burstSeconds);
        perSecond = rate;
    }

    public double perSecond() {
        return perSecond;
    }

    public double burst() {
        return perSecond * burstSeconds;
    }

    /// @return what is left; less than 0 is a debt
    public double take(double amount, long nowNanos) {
        left = left(nowNanos) - amount;
        return left;
    }

    /// Cancels the part of a debt that is larger than one burst, and that takes more than `seconds` to pay.
    public void forgive(double seconds) {
        left = Math.max(left, -perSecond * Math.max(seconds, burstSeconds));
    }

    /// What may still be used; less than 0 is a debt.
    public double left(long nowNanos) {
        // Threads read the clock before they have the lock, so a time may be a little older than the last one.
        if (nowNanos - filledNanos > 0) {
            left = Math.min(burst(), left + (nowNanos - filledNanos) / 1e9 * perSecond);
            filledNanos = nowNanos;
        }
        return left;
    }

    /// How long it takes to pay the debt; 0 without one.
    public double debtSeconds(long nowNanos) {
        return left(nowNanos) >= 0 ? 0 : -left / perSecond;
    }
}
