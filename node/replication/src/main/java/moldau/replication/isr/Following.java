package moldau.replication.isr;

import moldau.base.RareSituation;

/// One partition as a follower of one leader in one epoch: whether it may fetch, and how much of its
/// log must go where the leader's log says otherwise (KIP-101, KIP-279, KIP-595).
///
/// Each fetch tells the epoch of the last batch. If the leader's log parts from ours before the
/// fetch offset it answers where, we cut, and ask again. The high watermark never says where to cut
/// (B1); it follows the leader's. But it says where not to cut, as [Lineage] explains.
///
/// A fetch counts for a commit as soon as the leader reads it. So a log that has to note the epoch first begins with a
/// *probe*, a fetch beyond any log's end, which counts for nothing and is answered with where the logs part.
///
/// ```text
///                 diverged, out of range
///   fetching ────────────────────────────► cutting ──► settled: fetching
///      │  ▲
///      │  └── time is up ── paused ◄── any other error
///      └── fenced: the leader has a newer epoch; only newer metadata helps
/// ```
///
/// A new epoch makes a new object, and answers to the old one's requests are not shown to it. Owned
/// by the partition's loop; nothing on the data path allocates.
public final class Following {
    public static final long PROBE_OFFSET = Long.MAX_VALUE;

    private final int leader;
    private final int epoch;
    private final boolean isLeaderMoldau;
    private final Lineage lineage;
    private Agreement agreement = Agreement.UNKNOWN;
    private boolean hasNamedEnd;
    private boolean hasNotedForCut;
    private Cut.Refused refusal;
    private boolean isCutting;
    private boolean preparesCut;
    private boolean isFenced;
    private long pausedUntilMs = Long.MIN_VALUE;
    private int failures;
    /// The epoch before the topic's promotion, until the leader has said whether this log goes beyond it; else -1.
    private int lastMirroredEpoch;

    /// Whether the leader has all of this log.
    private enum Agreement {
        UNKNOWN,
        /// A probe could not tell, so the next fetch has to.
        UNDECIDED,
        AGREED
    }

    public Following(int leader, int epoch) {
        this(leader, epoch, true, -1, Lineage.NONE);
    }

    /// @param promotedEpoch the first epoch after the topic's promotion from a mirror; -1 if there was none
    public Following(int leader, int epoch, boolean isLeaderMoldau, int promotedEpoch, Lineage lineage) {
        assert leader >= 0 : leader;
        assert epoch >= 0 : epoch;
        this.leader = leader;
        this.epoch = epoch;
        this.isLeaderMoldau = isLeaderMoldau;
        this.lineage = lineage;
        this.lastMirroredEpoch = Math.max(-1, promotedEpoch - 1);
    }

    public int leader() {
        return leader;
    }

    /// False if the leader may be an Apache broker.
    public boolean isLeaderMoldau() {
        return isLeaderMoldau;
    }

    /// Told with each fetch, so that a leader of another epoch refuses it.
    public int epoch() {
        return epoch;
    }

    /// Returns the epoch that a fetch names for the last batch.
    ///
    /// Mirrored messages in the formats before Kafka 0.11 have none, and this log may have more of them than the leader
    /// had at the promotion. So it names the epoch before the promotion once, and the leader says where that ended.
    ///
    /// @param latestEpoch of `copy`; -1 if it has none
    public int lastFetchedEpoch(Copy copy, int latestEpoch) {
        return latestEpoch < 0 && copy.endOffset() > copy.startOffset() ? lastMirroredEpoch : latestEpoch;
    }

    /// The offset of the next fetch: the end of the log, or [#PROBE_OFFSET]. No election compares logs beside an Apache
    /// broker, so such a leader gets no probe.
    public long fetchOffset(Copy copy) {
        boolean probes = agreement == Agreement.UNKNOWN && isLeaderMoldau && lineage.isNoteDue(copy);
        return probes ? PROBE_OFFSET : copy.endOffset();
    }

    /// A fetch for this offset is leaving.
    public void asks(long fetchOffset) {
        hasNamedEnd |= fetchOffset != PROBE_OFFSET;
    }

    /// Whether the leader may rely on an end of this log, now or when a late fetch arrives, until its epoch is over.
    public boolean hasNamedEnd() {
        return hasNamedEnd;
    }

    /// The leader has answered a probe with its end of the epoch that the probe named.
    ///
    /// @param leadersStart below which the leader no longer knows its epochs
    public Cut probed(Copy copy, int probedEpoch, EpochEnd leaders, long leadersStart) {
        RareSituation.FOLLOWER_PROBES.mark();
        if (!leaders.covers(probedEpoch, copy.endOffset())) return diverged(copy, leaders);
        agreement = copy.endOffset() > leadersStart ? Agreement.AGREED : Agreement.UNDECIDED;
        return Cut.None.NONE;
    }

    /// The leader has refused a probe, because it knows nothing of that epoch.
    public void probeRefused() {
        agreement = Agreement.UNDECIDED;
    }

    /// Whether the log must note [#epoch] before its high watermark moves, and before the next fetch. To be asked after
    /// each response, when its records are written.
    public boolean isNoteDue(Copy copy) {
        return agreement == Agreement.AGREED && isLeaderMoldau && lineage.isNoteDue(copy);
    }

    /// @return null unless the log keeps committed records that the leader lacks
    public Cut.Refused refusal() {
        return refusal;
    }

    /// Whether a truncation is being prepared, or is not yet durable.
    public boolean isCutting() {
        return isCutting;
    }

    public boolean mayFetch(long nowMs) {
        return !isCutting && !isFenced && nowMs >= pausedUntilMs;
    }

    /// When [#mayFetch] may hold by time alone; `Long.MAX_VALUE` if time does not help.
    public long resumesMs() {
        return isCutting || isFenced ? Long.MAX_VALUE : pausedUntilMs;
    }

    /// The leader's log has `leaders` where ours has the epoch of our last batch.
    ///
    /// If we know that epoch, our logs agree up to the lesser of both ends. If we do not, nothing of
    /// what we have from later epochs is in the leader's log; what is before is asked about next.
    public Cut diverged(Copy copy, EpochEnd leaders) {
        assert mayCut();
        RareSituation.LOGS_DIVERGE.mark();
        EpochEnd ours = copy.endOfEpoch(leaders.epoch());
        long end = ours.epoch() == leaders.epoch()
                ? Math.min(ours.endOffset(), leaders.endOffset())
                : ours.endOffset();
        if (ours.epoch() < 0) {
            end = leaders.endOffset();
            lastMirroredEpoch = -1;
        }
        long offset = Math.max(copy.startOffset(), Math.min(end, copy.endOffset()));
        // The leader's later epochs begin above all that is committed here, so it has lost nothing to them.
        boolean isExplainedByCompaction = copy.isCompacted() && leaders.endOffset() >= copy.highWatermark();
        return isExplainedByCompaction ? cutTo(copy, offset) : cutUnlessCommitted(copy, offset);
    }

    /// Our end is outside of the leader's log, which is `[leadersStart, leadersEnd]`.
    public Cut outOfRange(Copy copy, long leadersStart, long leadersEnd) {
        assert mayCut();
        if (copy.endOffset() < leadersStart) {
            begunAnew();
            return new Cut.Anew(leadersStart);
        }
        if (copy.endOffset() > leadersEnd) return cutUnlessCommitted(copy, leadersEnd);
        failures = 0;
        return Cut.None.NONE;
    }

    private Cut cutUnlessCommitted(Copy copy, long offset) {
        if (!lineage.protects(copy, offset)) return cutTo(copy, offset);
        refusal = new Cut.Refused(Math.max(offset, copy.startOffset()));
        return refusal;
    }

    private Cut cutTo(Copy copy, long offset) {
        refusal = null;
        failures = 0;
        // A disk that has no room for the note must not keep the replica from following.
        hasNotedForCut = !hasNotedForCut && lineage.isNoteDueBeforeCut(copy, offset);
        if (hasNotedForCut) {
            RareSituation.EPOCH_IS_NOTED_BEFORE_CUT.mark();
            return new Cut.NoteFirst(copy.agreedEpoch());
        }
        isCutting = true;
        return offset < copy.startOffset() ? new Cut.Anew(offset) : new Cut.To(offset);
    }

    /// The log is dropped, and begins behind what the remote tier has.
    public void begunAnew() {
        failures = 0;
        isCutting = true;
    }

    private boolean mayCut() {
        return !isCutting && !isFenced;
    }

    /// While a cut is being prepared, a sync of the log does not settle it.
    public void preparesCut(boolean isPreparing) {
        preparesCut = isPreparing;
    }

    public boolean preparesCut() {
        return preparesCut;
    }

    /// All cuts so far are durable: bytes cut off will not be back after a crash.
    public void settled() {
        isCutting &= preparesCut;
    }

    /// Whether nothing has failed since the last fetch that went well.
    public boolean isFirstFailure() {
        return failures == 0;
    }

    /// The fetch went well.
    public void fetched() {
        agreement = Agreement.AGREED;
        refusal = null;
        failures = 0;
        lastMirroredEpoch = -1;
    }

    /// The leader cannot serve us now, or cannot be reached: waits a little, longer each time.
    ///
    /// @param backoffMsMax `replica.fetch.backoff.ms`
    public void failed(long nowMs, long backoffMsMax) {
        pause(nowMs, Math.min(backoffMsMax, FIRST_BACKOFF_MS << Math.min(failures, 10)));
    }

    /// The leader does not know of this epoch yet. The same metadata is on its way there, and writes with `acks=all`
    /// wait for this follower from the moment it arrives, so the first pauses are very short.
    ///
    /// @param backoffMsMax `replica.fetch.backoff.ms`
    public void cameEarly(long nowMs, long backoffMsMax) {
        pause(nowMs, Math.min(backoffMsMax, 1L << Math.min(failures, 14)));
    }

    private void pause(long nowMs, long backoffMs) {
        failures++;
        pausedUntilMs = nowMs + backoffMs;
    }

    /// A leader that has just been elected may not know it yet.
    private static final long FIRST_BACKOFF_MS = 20;

    /// The leader has a newer epoch than ours: the metadata will tell.
    public void fenced() {
        isFenced = true;
    }

    /// Our high watermark now that the leader told its own.
    ///
    /// @param ours before; it never goes back within an epoch (I16)
    /// @param endOffset of our log
    public static long highWatermark(long ours, long leaders, long endOffset) {
        return Math.max(ours, Math.min(leaders, endOffset));
    }

    /// All that decides where the log is cut and what it notes. The explorer tells states apart by this text.
    @Override
    public String toString() {
        return "follows " + leader + " in epoch " + epoch + " of " + lineage + ", " + agreement
                + (hasNamedEnd ? ", has named its end" : "") + (hasNotedForCut ? ", has noted for a cut" : "")
                + (refusal == null ? "" : ", " + refusal);
    }
}
