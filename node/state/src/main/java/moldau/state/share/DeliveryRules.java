package moldau.state.share;

/// How the records of one share group are handed out: its own settings, else the broker's.
///
/// @param lockMs `share.record.lock.duration.ms`
/// @param deliveriesMax `share.delivery.count.limit`
/// @param locksMax `share.partition.max.record.locks`: how far beyond the first unfinished record others are given
/// @param mayRenew `share.renew.acknowledge.enable`
/// @param keepsDeadLetters whether what is given up goes to a topic
public record DeliveryRules(int lockMs, int deliveriesMax, int locksMax, boolean mayRenew, boolean keepsDeadLetters,
        Scheduling scheduling) {
    /// Returns how many records may be redelivered together after `deliveries` attempts, if `lotSize` were first
    /// delivered together. One of them may be crashing consumers, so from half the delivery limit on the groups shrink,
    /// and the last attempt is made alone.
    ///
    /// @return 0 if no limit applies yet
    long suspectsAtOnce(int deliveries, long lotSize) {
        int suspectFrom = Math.max(2, Math.ceilDiv(deliveriesMax, 2));
        if (deliveries < suspectFrom) return 0;
        return isLastAfter(deliveries) ? 1 : Math.max(1, lotSize >> (deliveries - suspectFrom + 1));
    }

    /// How long a record waits in all if each of its deliveries fails.
    public long backoffsMs() {
        long sumMs = 0;
        for (int deliveries = 1; deliveries < deliveriesMax; deliveries++) sumMs += scheduling.delayMs(deliveries);
        return sumMs;
    }

    /// Whether a record that has come back `deliveries` times is given up if it comes back again.
    boolean isLastAfter(int deliveries) {
        return deliveries + 1 >= deliveriesMax;
    }
}
