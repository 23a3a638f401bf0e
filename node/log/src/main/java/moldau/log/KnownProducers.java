package moldau.log;

/// What a log knows of its producers. They are unknown only between the steps of a long truncation, and after a failed
/// read.
final class KnownProducers {
    /// The quorum's batches have no producer ids, so its log is never read to find any.
    private static final String METADATA_TOPIC = "__cluster_metadata";

    private final Log log;

    /// Null while there are none, or they are unknown.
    private Producers producers;
    private boolean isUnknown;
    private long expiredMs = Long.MIN_VALUE;
    /// How far [#lastStableOffset] has got in a mirrored log. It stays there when a transaction that it has passed gets
    /// another record or its marker.
    private long stableReached;

    KnownProducers(Log log) {
        this.log = log;
    }

    /// They have to be read from the log again.
    void areUnknown() {
        producers = null;
        isUnknown = true;
    }

    void are(Producers producers) {
        this.producers = producers;
        isUnknown = false;
        stableReached = 0;
    }

    /// The log is empty.
    void areGone() {
        are(null);
    }

    /// Whether there may be some.
    boolean isAny() {
        return producers != null || isUnknown;
    }

    boolean isUnknown() {
        return isUnknown;
    }

    /// Of all there are. It blocks if they are unknown.
    Producers all() {
        if (isUnknown) reload();
        if (producers == null) producers = new Producers();
        return producers;
    }

    /// Finds out what the log says of them as far as it goes now. Blocks.
    void reload() {
        // After a failed read they stay unknown. Taking them for none would expose open transactions.
        areUnknown();
        var found = new Producers();
        if (!log.partition().topic().equals(METADATA_TOPIC)) {
            Opening.loadProducers(log, log.bench(), found, log.endOffset());
        }
        found(found);
    }

    /// As [Log#producersRead].
    LogRead read() {
        return !isUnknown ? null : ProducerReplay.asOf(log, log.endOffset(), found -> {
            if (isUnknown) found(found);
        });
    }

    /// They were read from the log, up to its end.
    void found(Producers found) {
        are(found);
        committed(log.highWatermark());
    }

    /// In a log that is or was mirrored, an open transaction holds nobody up once all its records are deleted. It has
    /// nothing left to hide, and its marker may never come: a failover aborts only the transactions that its leader
    /// knows, which are not those whose records were deleted before it copied the log. Another replica may know them,
    /// and so does the old cluster in a failback.
    ///
    /// In any other log the coordinator sends the marker, and readers wait for it as they do in Apache Kafka.
    long lastStableOffset() {
        if (isUnknown) return log.earliestOffset();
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

    /// As [Log#expireProducers].
    boolean expire(long nowMs, long expirationMs) {
        expiredMs = nowMs - expirationMs;
        return producers == null || producers.expire(nowMs, expirationMs);
    }

    /// How many are known.
    int count() {
        return producers == null ? 0 : producers.count();
    }

    /// Whether none is known.
    boolean areNone() {
        return count() == 0;
    }

    void checkInvariants() {
        if (producers != null) producers.checkInvariants();
    }
}
