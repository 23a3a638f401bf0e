package moldau.log;

/// What a log knows of its producers: all; or that there are none; or that a snapshot tells, which
/// nobody asked for yet, so that a start after a clean stop reads none of them.
final class KnownProducers {
    private final Log log;

    /// Null while there are none, or they are still in the snapshot.
    private Producers producers;
    private boolean inSnapshot;
    private long expiredMs = Long.MIN_VALUE;
    /// How far [#lastStableOffset] has got in a mirrored log. It stays there when a transaction that it has passed gets
    /// another record or its marker.
    private long stableReached;

    KnownProducers(Log log) {
        this.log = log;
    }

    /// A snapshot made at the log's end holds them, to be read when they are asked for.
    void areInSnapshot() {
        producers = null;
        inSnapshot = true;
    }

    void are(Producers producers) {
        this.producers = producers;
        inSnapshot = false;
        stableReached = 0;
    }

    /// The log is empty.
    void areGone() {
        are(null);
    }

    /// Whether there may be some.
    boolean isAny() {
        return producers != null || inSnapshot;
    }

    /// Whether nobody looked into the snapshot yet: no producer with an id wrote since it was made.
    boolean isInSnapshot() {
        return inSnapshot;
    }

    /// Of all there are. May read the snapshot.
    Producers all() {
        if (inSnapshot) readSnapshot();
        if (producers == null) producers = new Producers();
        return producers;
    }

    /// After a failed read the producers are still unknown. Taking them for none would expose open transactions.
    private void readSnapshot() {
        try {
            reload();
        } catch (RuntimeException | Error failure) {
            areInSnapshot();
            throw failure;
        }
    }

    /// Finds out what the log says of them as far as it goes now: it was cut.
    void reload() {
        are(new Producers());
        Opening.loadProducers(log, log.bench(), producers, log.endOffset());
        committed(log.highWatermark());
    }

    /// In a log that is or was mirrored, an open transaction holds nobody up once all its records are deleted. It has
    /// nothing left to hide, and its marker may never come: a failover aborts only the transactions that its leader
    /// knows, which are not those whose records were deleted before it copied the log. Another replica may know them,
    /// and so does the old cluster in a failback.
    ///
    /// In any other log the coordinator sends the marker, and readers wait for it as they do in Apache Kafka.
    long lastStableOffset() {
        Transactions transactions = all().transactions;
        long start = log.earliestOffset();
        long end = log.highWatermark();
        if (!log.settings().isOrWasMirrored()) return Math.clamp(transactions.firstUnstable(), start, end);
        stableReached = Math.max(stableReached, Math.min(transactions.firstUnstableWithRecordsFrom(start), end));
        return Math.clamp(stableReached, start, end);
    }

    /// [#lastStableOffset] passes an open transaction whose records are all below this offset.
    long passedBefore() {
        return log.settings().isOrWasMirrored() ? log.tier().deletedBefore() : 0;
    }

    /// Transactions that ended below `highWatermark` hold nobody up any more.
    void committed(long highWatermark) {
        if (producers != null) producers.transactions.committed(highWatermark);
    }

    /// Keeps what was noted of a batch that is written now.
    void keep() {
        if (producers != null) producers.keep();
    }

    /// Forgets what was noted of batches from `end` on that were not written.
    void revert(long end) {
        if (producers == null) return;
        if (producers.isResetGathered()) reload();
        else producers.revert(end);
    }

    /// The timestamp up to which producers had expired when [#expire] was last called.
    long expiredMs() {
        return expiredMs;
    }

    void expire(long nowMs, long expirationMs) {
        expiredMs = nowMs - expirationMs;
        if (producers != null) producers.expire(nowMs, expirationMs);
    }

    /// How many are known without looking into the snapshot.
    int count() {
        return producers == null ? 0 : producers.count();
    }

    /// Whether none is known; some may still be in the snapshot.
    boolean areNone() {
        return count() == 0;
    }

    void checkInvariants() {
        if (producers != null) producers.checkInvariants();
    }
}
