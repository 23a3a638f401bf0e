package moldau.log;

import java.util.function.LongSupplier;

/// The settings of one topic that its logs obey, in effect: topic over broker over default. Names
/// and defaults are Kafka's (`segment.bytes`, ...); ours is `moldau.durability`.
///
/// @param segmentBytes a segment is closed before it would grow beyond this
/// @param segmentMs and when its first batch is older than this, see [#rollMs]
/// @param segmentJitterMs less a number below this that differs from log to log
/// @param indexBytesMax a segment is closed when an index would grow beyond this
/// @param indexIntervalBytes about one index entry per so many bytes
/// @param maxMessageBytes largest batch a leader takes, header included, as stored
/// @param retentionMs age of the newest record at which a closed segment goes; -1 never
/// @param retentionBytes size of the log above which its oldest segments go; -1 never
/// @param fileDeleteDelayMs how long a removed file stays as `.deleted`
/// @param deletes `cleanup.policy` has `delete`
/// @param compacts `cleanup.policy` has `compact`
/// @param appendTime `message.timestamp.type` is `LogAppendTime`
/// @param timestampBeforeMaxMs how far behind the clock a created timestamp may be
/// @param timestampAfterMaxMs and how far ahead
/// @param flushMessages records after which the log wants a flush
/// @param flushMs time after which the log wants a flush
/// @param durability what an acknowledgement of `acks=all` promises
/// @param compaction when and how the cleaner works
/// @param preallocates a new segment takes the room for all of it at once
/// @param tiering whether closed segments go to a remote tier, and how long they stay here
/// @param producerExpirationMs the broker's `producer.id.expiration.ms`
/// @param isOrWasMirrored the log may have transactions that no coordinator of this cluster can end
/// @param retentionAge from when `retentionMs` counts
public record LogSettings(
        int segmentBytes,
        long segmentMs,
        long segmentJitterMs,
        int indexBytesMax,
        int indexIntervalBytes,
        int maxMessageBytes,
        long retentionMs,
        long retentionBytes,
        long fileDeleteDelayMs,
        boolean deletes,
        boolean compacts,
        boolean appendTime,
        long timestampBeforeMaxMs,
        long timestampAfterMaxMs,
        long flushMessages,
        long flushMs,
        Durability durability,
        Compaction compaction,
        boolean preallocates,
        Tiering tiering,
        long producerExpirationMs,
        boolean isOrWasMirrored,
        RetentionAge retentionAge) {
    private static final long DAY_MS = 24 * 3_600_000L;

    public static final LogSettings DEFAULT = new LogSettings(
        1 << 30, 7 * DAY_MS, 0, 10 << 20, 4096, 1_048_588, 7 * DAY_MS, -1, 60_000,
        true, false, false, Long.MAX_VALUE, 3_600_000, Long.MAX_VALUE, Long.MAX_VALUE,
        Durability.REPLICATED, Compaction.DEFAULT, false, Tiering.OFF, DAY_MS, false, RetentionAge.BY_TIMESTAMPS);

    public LogSettings {
        assert segmentBytes > 0 : segmentBytes;
        assert segmentMs > 0 : segmentMs;
        assert segmentJitterMs >= 0 : segmentJitterMs;
        assert indexBytesMax >= 4 : indexBytesMax;
        assert indexIntervalBytes >= 0 : indexIntervalBytes;
    }

    /// `moldau.durability`.
    public enum Durability {
        /// The page cache of every in-sync replica, as Kafka does.
        REPLICATED,
        /// The platter: the high watermark waits for [Flush].
        FSYNC
    }

    /// Compaction (KIP-58, KIP-354, KIP-534).
    ///
    /// @param dirtyRatioMin share of not yet cleaned bytes above which cleaning pays
    /// @param lagMsMin records younger than this stay
    /// @param lagMsMax records older than this force a cleaning
    /// @param deleteRetentionMs how long a removable tombstone or marker stays
    /// @param goesByStreamTime whether `lagMsMin` counts back from the log's newest record, if that is in the past
    /// @param hasDefaultLag whether nobody has set `lagMsMax`, so that [#DEFAULT_LAG_MS] applies
    public record Compaction(double dirtyRatioMin, long lagMsMin, long lagMsMax,
        long deleteRetentionMs, boolean goesByStreamTime, boolean hasDefaultLag) {
        /// A value that was erased must not stay for ever in a log that is never dirty enough. This counts from a
        /// segment's last write, or else records with old timestamps would have their log rewritten at each check.
        public static final long DEFAULT_LAG_MS = 14 * DAY_MS;
        public static final Compaction DEFAULT = new Compaction(0.5, 0, Long.MAX_VALUE, DAY_MS);

        public Compaction(double dirtyRatioMin, long lagMsMin, long lagMsMax, long deleteRetentionMs) {
            this(dirtyRatioMin, lagMsMin, lagMsMax, deleteRetentionMs, false, false);
        }

        /// The same for a changelog of Streams. A versioned store keeps its history in stream time, and relies on
        /// `lagMsMin` for that. Later compaction breaks no promise, unless somebody has set a deadline.
        public Compaction ofChangelog() {
            return new Compaction(dirtyRatioMin, lagMsMin, lagMsMax, deleteRetentionMs,
                lagMsMin > 0 && lagMsMax == Long.MAX_VALUE, hasDefaultLag);
        }

        /// No log is dirtier than a ratio of 1, so whoever sets that has turned compaction off, and keeps all records.
        public Compaction withDefaultLag() {
            return new Compaction(dirtyRatioMin, lagMsMin, lagMsMax, deleteRetentionMs, goesByStreamTime,
                dirtyRatioMin < 1);
        }

        /// Whether what has arrived at `wallMs` has waited longer than [#DEFAULT_LAG_MS] allows.
        public boolean isPastDefaultLag(long wallMs, long nowMs) {
            return hasDefaultLag && wallMs < nowMs - DEFAULT_LAG_MS;
        }

        /// The time from which `lagMsMin` counts back.
        ///
        /// @param newestMs gives the largest timestamp of the log
        public long lagFromMs(long nowMs, LongSupplier newestMs) {
            return goesByStreamTime ? Math.min(nowMs, newestMs.getAsLong()) : nowMs;
        }
    }

    /// A tombstone that left a tiered log's disk would leave its key's older values in the tier, which is compacted
    /// instead.
    boolean compactsLocally() {
        return compacts && !tiering.isOn();
    }

    /// Whether `retentionMs` has passed for what is from `wallMs`.
    public boolean hasExpired(long wallMs, long nowMs) {
        return retentionMs >= 0 && nowMs - Math.max(wallMs, retentionAge.fromWallMs()) > retentionMs;
    }

    /// Whether a segment also has to be expired by the time of its last write. Compaction writes old records again, so
    /// that time says nothing in a compacted log.
    public boolean countsFromArrival() {
        return retentionAge.isDefault() && !compacts;
    }

    /// What had already expired at the time that this returns waits for no reader any longer.
    public long overdueAsOfMs(long nowMs) {
        return nowMs - retentionMs;
    }

    /// Age at which a segment is closed. What is to be compacted within some time must not be in the active
    /// one any more by then (KIP-354).
    public long rollMs() {
        boolean isUrgent = compacts && compaction.lagMsMax() > 0;
        return isUrgent ? Math.min(segmentMs, compaction.lagMsMax()) : segmentMs;
    }

    public LogSettings withSegmentBytes(int bytes) {
        var draft = new Draft();
        draft.segmentBytes = bytes;
        return draft.done();
    }

    public LogSettings withSegmentMs(long ms, long jitterMs) {
        var draft = new Draft();
        draft.segmentMs = ms;
        draft.segmentJitterMs = jitterMs;
        return draft.done();
    }

    public LogSettings withIndex(int bytesMax, int intervalBytes) {
        var draft = new Draft();
        draft.indexBytesMax = bytesMax;
        draft.indexIntervalBytes = intervalBytes;
        return draft.done();
    }

    public LogSettings withMaxMessageBytes(int bytes) {
        var draft = new Draft();
        draft.maxMessageBytes = bytes;
        return draft.done();
    }

    public LogSettings withRetention(long ms, long bytes) {
        var draft = new Draft();
        draft.retentionMs = ms;
        draft.retentionBytes = bytes;
        return draft.done();
    }

    public LogSettings withFileDeleteDelayMs(long ms) {
        var draft = new Draft();
        draft.fileDeleteDelayMs = ms;
        return draft.done();
    }

    /// `cleanup.policy`; neither is legal and means that nothing is ever removed.
    public LogSettings withCleanup(boolean deletes, boolean compacts) {
        var draft = new Draft();
        draft.deletes = deletes;
        draft.compacts = compacts;
        return draft.done();
    }

    /// `message.timestamp.*`.
    public LogSettings withTimestamps(boolean appendTime, long beforeMaxMs, long afterMaxMs) {
        var draft = new Draft();
        draft.appendTime = appendTime;
        draft.timestampBeforeMaxMs = beforeMaxMs;
        draft.timestampAfterMaxMs = afterMaxMs;
        return draft.done();
    }

    public LogSettings withFlush(long messages, long ms, Durability durability) {
        var draft = new Draft();
        draft.flushMessages = messages;
        draft.flushMs = ms;
        draft.durability = durability;
        return draft.done();
    }

    public LogSettings withCompaction(Compaction compaction) {
        var draft = new Draft();
        draft.compaction = compaction;
        return draft.done();
    }

    public LogSettings withPreallocation(boolean preallocates) {
        var draft = new Draft();
        draft.preallocates = preallocates;
        return draft.done();
    }

    public LogSettings withTiering(Tiering tiering) {
        var draft = new Draft();
        draft.tiering = tiering;
        return draft.done();
    }

    public LogSettings withProducerExpirationMs(long ms) {
        var draft = new Draft();
        draft.producerExpirationMs = ms;
        return draft.done();
    }

    public LogSettings withMirroring(boolean isOrWasMirrored) {
        var draft = new Draft();
        draft.isOrWasMirrored = isOrWasMirrored;
        return draft.done();
    }

    public LogSettings withRetentionAge(RetentionAge retentionAge) {
        var draft = new Draft();
        draft.retentionAge = retentionAge;
        return draft.done();
    }

    /// A copy that is being changed, so that no `with` method has to name the components that it leaves alone.
    private final class Draft {
        int segmentBytes = segmentBytes();
        long segmentMs = segmentMs();
        long segmentJitterMs = segmentJitterMs();
        int indexBytesMax = indexBytesMax();
        int indexIntervalBytes = indexIntervalBytes();
        int maxMessageBytes = maxMessageBytes();
        long retentionMs = retentionMs();
        long retentionBytes = retentionBytes();
        long fileDeleteDelayMs = fileDeleteDelayMs();
        boolean deletes = deletes();
        boolean compacts = compacts();
        boolean appendTime = appendTime();
        long timestampBeforeMaxMs = timestampBeforeMaxMs();
        long timestampAfterMaxMs = timestampAfterMaxMs();
        long flushMessages = flushMessages();
        long flushMs = flushMs();
        Durability durability = durability();
        Compaction compaction = compaction();
        boolean preallocates = preallocates();
        Tiering tiering = tiering();
        long producerExpirationMs = producerExpirationMs();
        boolean isOrWasMirrored = isOrWasMirrored();
        RetentionAge retentionAge = retentionAge();

        LogSettings done() {
            return new LogSettings(segmentBytes, segmentMs, segmentJitterMs, indexBytesMax, indexIntervalBytes,
                maxMessageBytes, retentionMs, retentionBytes, fileDeleteDelayMs, deletes, compacts, appendTime,
                timestampBeforeMaxMs, timestampAfterMaxMs, flushMessages, flushMs, durability, compaction,
                preallocates, tiering, producerExpirationMs, isOrWasMirrored, retentionAge);
        }
    }
}
