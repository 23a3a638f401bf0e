package moldau.replication.isr;

import java.util.Arrays;
import java.util.function.IntPredicate;
import moldau.base.RareSituation;

/// One partition as its leader sees it in one epoch: the progress of every replica, the high
/// watermark, which is the least end among those in sync (I17; KIP-966), and who is in sync.
///
/// Offsets go up only; a new epoch makes a new object. Owned by the partition's loop. No call on
/// the data path allocates.
///
/// Who is in sync stands in the metadata. The leader proposes a change, one at a time, and until its
/// fate is known counts both the old members and the new: nothing is committed that either set lacks.
///
/// The new set comes from the metadata alone, and never from the controller's response. A response can overtake a
/// rise of `min.insync.replicas`. The leader would then commit without a replica that the controller keeps as an
/// eligible leader, and the election of that replica would lose records (I14).
///
/// ```text
///               propose
///   settled ─────────────────► proposed ───► refused: the old set          ───► settled
///      ▲                        │     ▲  ───► unanswered: asked again
///      └──── newer metadata ────┘     └──────────────┘
/// ```
public final class Leading {
    /// A follower that has not fetched in this epoch.
    public static final long UNKNOWN = -1;
    /// How long the high watermark waits for a follower that [#isOneFetchBehind].
    public static final long JOIN_WAIT_MS_MAX = 1_000;

    private final int epoch;
    private final long startOffset;
    private final CopyTimes times = new CopyTimes(this);
    private Durability durability;

    private Replicas replicas;
    private Progress[] progress = {};
    private Proposal proposal;
    private boolean isProposalSent;

    private long endOffset;
    private long syncedEnd;
    private long highWatermark;

    /// @param endOffset of the local log when the epoch begins
    /// @param syncedEnd how much of it is on the platter
    /// @param highWatermark as known from before: what a checkpoint or an earlier leader said
    public record Start(int epoch, long endOffset, long syncedEnd, long highWatermark) {
        public Start {
            assert syncedEnd <= endOffset : syncedEnd + " > " + endOffset;
            assert highWatermark <= endOffset : highWatermark + " > " + endOffset;
        }
    }

    /// What a follower's fetch tells of it.
    ///
    /// @param startOffset of its log; [#UNKNOWN] if it did not say
    /// @param brokerEpoch which life of the broker asks; -1 if it did not say
    public record Follower(int id, long brokerEpoch, long startOffset) {}

    public Leading(Start start, Replicas replicas, Durability durability, long nowMs) {
        epoch = start.epoch();
        startOffset = start.endOffset();
        endOffset = start.endOffset();
        syncedEnd = start.syncedEnd();
        highWatermark = start.highWatermark();
        this.durability = durability;
        take(replicas, nowMs);
        advance();
    }

    public int epoch() {
        return epoch;
    }

    /// The end of the local log when this epoch began.
    public long epochStartOffset() {
        return startOffset;
    }

    /// The end of the local log.
    public long endOffset() {
        return endOffset;
    }

    /// First offset not known to be on all in-sync replicas. Consumers read below it.
    public long highWatermark() {
        return highWatermark;
    }

    /// Whether the high watermark is of this epoch: before, an earlier leader may have told readers
    /// of a higher one.
    public boolean knowsHighWatermark() {
        return highWatermark >= startOffset;
    }

    public Replicas replicas() {
        return replicas;
    }

    /// Whether every replica is in sync.
    public boolean isWhole() {
        return replicas.isr().length == replicas.replicas().length;
    }

    /// Whether an `acks=all` append may be taken and answered now (I18).
    public boolean hasEnoughInSync() {
        return replicas.isr().length >= replicas.minIsrEffective();
    }

    /// Takes what the metadata says now; progress of those who stay is kept. Without a newer partition epoch, only
    /// the min ISR can have changed, and a proposal stands.
    ///
    /// @return whether the high watermark moved
    public boolean replicas(Replicas next, long nowMs) {
        if (next.partitionEpoch() <= replicas.partitionEpoch()) {
            boolean isOther = next.minIsr() != replicas.minIsr();
            if (isOther && proposal != null) RareSituation.MINIMUM_CHANGES_DURING_PROPOSAL.mark();
            replicas = replicas.withMinIsr(next.minIsr());
        } else {
            proposal = null;
            take(next, nowMs);
        }
        return advance();
    }

    private void take(Replicas next, long nowMs) {
        var following = new Progress[next.replicas().length];
        for (int i = 0; i < following.length; i++) {
            int id = next.replicas()[i];
            Progress before = progressOf(id);
            // A replica that is in sync when we take over has the whole lag time to show itself.
            following[i] = before == null ? new Progress(id, nowMs) : before;
        }
        replicas = next;
        progress = following;
        count();
    }

    private void count() {
        for (Progress each : progress) {
            each.counts = Replicas.contains(replicas.isr(), each.id)
                    || proposal != null && proposal.has(each.id);
        }
    }

    /// The local log grew.
    ///
    /// @return whether the high watermark moved
    public boolean appended(long endOffset) {
        assert endOffset >= this.endOffset : endOffset + " < " + this.endOffset;
        this.endOffset = endOffset;
        return !awaitsFlush() && advance();
    }

    private boolean awaitsFlush() {
        return durability == Durability.FSYNC;
    }

    /// How much of the local log is stored as the topic demands.
    private long storedEnd() {
        return awaitsFlush() ? syncedEnd : endOffset;
    }

    /// All of the local log before `syncedEnd` is on the platter.
    ///
    /// @return whether the high watermark moved
    public boolean synced(long syncedEnd) {
        assert syncedEnd <= endOffset : syncedEnd + " > " + endOffset;
        this.syncedEnd = Math.max(this.syncedEnd, syncedEnd);
        return awaitsFlush() && advance();
    }

    /// The topic's setting is this now. What was committed stays so.
    ///
    /// @return whether the high watermark moved
    public boolean durability(Durability durability) {
        this.durability = durability;
        return advance();
    }

    /// A follower asked for what comes at `offset`: it holds all before. An offset beyond our end,
    /// or a fetch of a broker's earlier life, counts for nothing.
    ///
    /// @return whether the high watermark moved
    public boolean fetched(Follower follower, long offset, long nowMs) {
        Progress of = progressOf(follower.id());
        if (of == null || of.id == replicas.self() || offset > endOffset) return false;
        if (follower.brokerEpoch() >= 0 && follower.brokerEpoch() < of.brokerEpoch) {
            RareSituation.FETCH_OUTLASTS_ITS_PROCESS.mark();
            return false;
        }
        of.brokerEpoch = follower.brokerEpoch();
        of.startOffset = follower.startOffset();
        of.fetched(offset, endOffset, nowMs);
        return (of.counts || of.isAwaited) && advance();
    }

    /// Whether the follower has everything committed, and of this epoch's start: it may be proposed
    /// for the in-sync replicas.
    public boolean isReadyToJoin(int id) {
        Progress of = progressOf(id);
        if (of == null || of.counts || proposal != null) return false;
        return of.endOffset >= highWatermark && of.endOffset >= startOffset;
    }

    /// Whether the follower has deleted the records below `logStart` too. A follower that has not must not join the
    /// in-sync replicas: those records would come back if it became the leader.
    public boolean knowsStart(int id, long logStart) {
        Progress of = progressOf(id);
        return of != null && (of.startOffset < 0 || of.startOffset >= logStart);
    }

    /// The life of a follower's broker that fetched last; -1 if it did not say.
    public long brokerEpochOf(int id) {
        Progress of = progressOf(id);
        return of == null ? -1 : of.brokerEpoch;
    }

    /// Whether a follower outside the ISR keeps pace, but finds at each fetch that the high watermark has moved on.
    /// While writes never pause, it can join only if the high watermark waits for it.
    public boolean isOneFetchBehind(int id) {
        return progressOf(id) instanceof Progress it && !it.counts && !it.isAwaited && proposal == null
                && it.keepsPace() && it.endOffset < highWatermark;
    }

    /// Has the high watermark wait for a follower that [#isOneFetchBehind], until [#join] or [#stopAwaiting].
    public void await(int id) {
        assert isOneFetchBehind(id) : id;
        progressOf(id).isAwaited = true;
    }

    /// Ends [#await]. The follower has to show anew that it keeps pace.
    ///
    /// @return whether the high watermark moved
    public boolean stopAwaiting(int id) {
        if (!(progressOf(id) instanceof Progress it) || !it.isAwaited) return false;
        it.stopAwaiting();
        return advance();
    }

    /// Whether a follower that [#isReadyToJoin] is wanted: it is not suspected, and was not refused a moment ago.
    public boolean mayJoin(int id, SlowBrokers slow, long nowMs) {
        return !times.keepsOut(id, slow, nowMs) && nowMs >= progressOf(id).joinsFromMs;
    }

    /// The controller has refused a proposal, perhaps because it suspects the new member. Writes wait for a follower
    /// whenever it is proposed, so the attempts become rarer.
    public void delayJoins(Proposal refused, long nowMs) {
        for (Progress each : progress) {
            if (refused.has(each.id) && !replicas.isInSync(each.id)) each.refused(nowMs);
        }
    }

    /// Proposes a follower that [#isReadyToJoin] for the in-sync replicas; from now on it counts.
    public Proposal join(int id) {
        assert isReadyToJoin(id) : id;
        progressOf(id).stopAwaiting();
        int[] isr = Arrays.copyOf(replicas.isr(), replicas.isr().length + 1);
        isr[isr.length - 1] = id;
        return propose(isr);
    }

    /// Proposes the in-sync replicas without those that have not been level with us for `lagMsMax`;
    /// they count until the metadata agrees.
    ///
    /// @return null if there are none, or a proposal is under way
    public Proposal leaveBehind(long nowMs, long lagMsMax) {
        if (proposal != null) return null;
        int[] isr = Arrays.stream(replicas.isr())
                .filter(id -> !isLagging(id, nowMs, lagMsMax)).toArray();
        if (isr.length == replicas.isr().length) return null;
        RareSituation.FOLLOWER_LAGS.mark();
        return propose(isr);
    }

    /// Proposes the in-sync replicas without one of [SlowBrokers#suspects]; it counts until the metadata agrees.
    ///
    /// @return null if it may stay, or a proposal is under way
    public Proposal leaveOut(int id, SlowBrokers slow, long nowMs) {
        if (proposal != null || !replicas.isInSync(id) || !times.keepsOut(id, slow, nowMs)) return null;
        return propose(Arrays.stream(replicas.isr()).filter(each -> each != id).toArray());
    }

    /// How long the replicas take for the writes.
    public CopyTimes times() {
        return times;
    }

    /// A follower's fetch is about to be read, for the first time or again. Before [#fetched].
    ///
    /// @param request any number that differs between its successive requests
    /// @param waitMs how long the fetch may wait for records
    public void askedBy(int id, long request, int waitMs) {
        if (progressOf(id) instanceof Progress it) it.asks(request, waitMs);
    }

    /// Whether the follower is in the ISR and has reported the whole log, so that the same fetch again would only show
    /// that it is alive.
    public boolean isUpToDate(int id, long brokerEpoch) {
        return progressOf(id) instanceof Progress it && replicas.isInSync(id) && it.endOffset == endOffset
                && it.brokerEpoch == brokerEpoch;
    }

    /// From now on, each fetch of the session counts as a fetch at the end of this log, by a follower that
    /// [#isUpToDate]. The caller must call [#endQuiet] as soon as the log grows.
    public void beginQuiet(int id, SessionFetches session) {
        progressOf(id).beginQuiet(session);
    }

    /// Later fetches of the session no longer count for this partition.
    public void endQuiet(int id, SessionFetches session) {
        if (progressOf(id) instanceof Progress it && it.quietIn() == session) it.endQuiet();
    }

    /// Whether the follower is between [#beginQuiet] and [#endQuiet].
    public boolean isQuiet(int id) {
        return progressOf(id) instanceof Progress it && it.quietIn() != null;
    }

    /// A fetch has named a newer leader epoch. If it is a follower's, that follower has left us for good.
    public void newerEpochNamedBy(int id) {
        if (progressOf(id) instanceof Progress it) it.isInNewerEpoch = true;
    }

    /// Whether there are in-sync followers, and each of them is in a newer epoch, or is not known to have followed us
    /// for `silenceMs`. One of them may be the leader by now.
    public boolean isDeserted(long nowMs, long silenceMs) {
        for (Progress each : progress) {
            if (each.counts && each.id != replicas.self() && !each.hasLeft(nowMs, silenceMs)) return false;
        }
        return replicas.isr().length > 1;
    }

    /// Whether enough followers are in sync, or about to be, for the controller to replace this leader on suspicion.
    public boolean canSpareLeader() {
        int followers = 0;
        for (Progress each : progress) if (each.counts && each.id != replicas.self()) followers++;
        return replicas.canSpareOneBeside(followers);
    }

    /// Whether one of the followers that are in sync, or about to be, passes the test.
    public boolean hasInSyncFollower(IntPredicate test) {
        for (Progress each : progress) if (each.counts && each.id != replicas.self() && test.test(each.id)) return true;
        return false;
    }

    /// Whether any follower [#isLagging].
    public boolean hasLaggingFollower(long nowMs, long lagMsMax) {
        return hasInSyncFollower(each -> isLagging(each, nowMs, lagMsMax));
    }

    /// Whether every follower that could be elected has the whole log.
    public boolean followersHaveAll() {
        return !hasInSyncFollower(each -> endOffsetOf(each) < endOffset);
    }

    private Proposal propose(int[] isr) {
        long[] epochs = new long[isr.length];
        for (int i = 0; i < isr.length; i++) epochs[i] = brokerEpochOf(isr[i]);
        proposal = new Proposal(epoch, replicas.partitionEpoch(), isr, epochs);
        isProposalSent = false;
        count();
        return proposal;
    }

    public boolean hasReplica(int id) {
        return progressOf(id) != null;
    }

    /// Whether the high watermark waits for a follower: it is in sync, or has been proposed.
    public boolean waitsFor(int id) {
        return progressOf(id) instanceof Progress it && it.counts;
    }

    /// The proposal whose fate is not known; null if there is none.
    public Proposal proposed() {
        return proposal;
    }

    /// The open proposal is leaving for the controller.
    ///
    /// @return whether it was sent before, so that an earlier copy may still be accepted
    public boolean sendsProposal() {
        assert proposal != null;
        boolean isRepeat = isProposalSent;
        isProposalSent = true;
        return isRepeat;
    }

    /// The controller refused, and said that nothing has happened. (Where it knows of newer metadata
    /// it says so instead, and then the proposal stands until that metadata is here.)
    ///
    /// @return whether the high watermark moved
    public boolean refused(Proposal answered) {
        if (answered != proposal) return false;
        RareSituation.PROPOSAL_IS_WITHDRAWN.mark();
        proposal = null;
        count();
        return advance();
    }

    /// Whether an in-sync follower has not been level with us for `lagMsMax`.
    public boolean isLagging(int id, long nowMs, long lagMsMax) {
        Progress of = progressOf(id);
        if (of == null || id == replicas.self() || !Replicas.contains(replicas.isr(), id)) {
            return false;
        }
        return of.endOffset != endOffset && nowMs - of.caughtUpMs() > lagMsMax;
    }

    /// End of the follower's log as its last fetch told; [#UNKNOWN] if it has not fetched.
    public long endOffsetOf(int id) {
        Progress of = progressOf(id);
        if (of == null) return UNKNOWN;
        return id == replicas.self() ? endOffset : of.endOffset;
    }

    /// Where the follower's log starts as its last fetch told; [#UNKNOWN] if it has not.
    public long startOffsetOf(int id) {
        Progress of = progressOf(id);
        return of == null ? UNKNOWN : of.startOffset;
    }

    /// Whether a follower does not know our high watermark; it is told now.
    public boolean tellHighWatermark(int id) {
        Progress of = progressOf(id);
        if (of == null || of.toldHighWatermark >= highWatermark) return false;
        of.toldHighWatermark = highWatermark;
        return true;
    }

    /// Whether it is time to ask why a follower asks again and again for what it was sent.
    public boolean asksAgain(int id) {
        Progress of = progressOf(id);
        return of != null && of.asksAgain();
    }

    /// When the follower was level with us last, in milliseconds of the clock given to [#fetched].
    public long caughtUpMsOf(int id) {
        Progress of = progressOf(id);
        return of == null ? UNKNOWN : of.caughtUpMs();
    }

    /// The least start among the logs of all replicas that live; [#UNKNOWN] while one of them has not
    /// told (KIP-107).
    ///
    /// @param localStart of our own log
    public long lowWatermark(long localStart, IntPredicate lives) {
        long least = localStart;
        for (Progress each : progress) {
            if (each.id == replicas.self() || !lives.test(each.id)) continue;
            least = Math.min(least, each.startOffset);
        }
        return least;
    }

    /// With too few in sync nothing new is committed, not even what they all hold (KIP-966).
    private boolean advance() {
        if (!hasEnoughInSync()) return false;
        long least = storedEnd();
        for (Progress each : progress) {
            if (each.isAwaited || each.counts && each.id != replicas.self()) least = Math.min(least, each.endOffset);
        }
        if (least <= highWatermark) return false;
        highWatermark = least;
        return true;
    }

    /// How much of the log a replica has stored as the topic demands.
    long storedEndOf(Progress replica) {
        return replica.id == replicas.self() ? storedEnd() : replica.endOffset;
    }

    Progress[] progress() {
        return progress;
    }

    Progress progressOf(int id) {
        for (Progress each : progress) if (each.id == id) return each;
        return null;
    }

    /// Whole-state checks for the simulator.
    public void checkInvariants() {
        assert highWatermark <= endOffset : highWatermark + " > " + endOffset;
        assert syncedEnd <= endOffset : syncedEnd + " > " + endOffset;
        assert proposal == null || proposal.partitionEpoch() == replicas.partitionEpoch() : proposal;
        for (Progress each : progress) {
            assert each.endOffset <= endOffset : each + " > " + endOffset;
            assert each.quietIn() == null || each.endOffset == endOffset : each + " is behind and counts as caught up";
            boolean mustCount = Replicas.contains(replicas.isr(), each.id);
            assert each.counts || !mustCount : each + " is in sync and does not count";
        }
    }
}
