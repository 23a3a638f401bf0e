package moldau.state.share;

/// How the records of one share group are handed out: its own settings, else the broker's.
///
/// @param lockMs `share.record.lock.duration.ms`
/// @param deliveriesMax `share.delivery.count.limit`
/// @param locksMax `share.partition.max.record.locks`: how far beyond the first unfinished record others are given
/// @param mayRenew `share.renew.acknowledge.enable`
public record DeliveryRules(int lockMs, int deliveriesMax, int locksMax, boolean mayRenew, LettersFor letters,
        Scheduling scheduling) {
    /// Which of the records that are given up become dead letters. The others are discarded.
    public enum LettersFor {
        NONE,
        /// All but those that outlive their time to live before their first delivery. Whoever sets that time wants to
        /// be rid of them: their letters would hold up the fresh records, and a replay would run them after all.
        FAILURES,
        ALL
    }

    /// Whether a record that is rejected, or reaches the delivery limit, becomes a dead letter.
    public boolean keepsDeadLetters() {
        return letters != LettersFor.NONE;
    }

    /// Whether a record that is given up before its first delivery becomes a dead letter.
    boolean keepsUndelivered(RecordTraits record) {
        return switch (letters) {
            case NONE -> false;
            case FAILURES -> record.notBeforeMs() == RecordTraits.INVALID_TIME;
            case ALL -> true;
        };
    }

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
