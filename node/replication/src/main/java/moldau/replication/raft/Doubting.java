package moldau.replication.raft;

import moldau.replication.AdaptiveTimeout;

/// Lets a Raft follower suspect ("doubt") a dead or silent leader before the fetch timeout ends.
///
/// A voter that doubts starts a pre-vote (KIP-996), which only voters that doubt the leader too will grant. An observer
/// that doubts asks the other voters who the leader is.
final class Doubting {
    /// Voters start their elections this far apart, in order of id, so that they do not split the vote.
    static final int TURN_MS = 40;
    /// After granting a pre-vote, a voter delays its own election by this long, so that the candidate can request real
    /// votes.
    private static final int YIELD_MS = 300;
    private static final int SCOUT_MS = 50;
    /// A timer that is this late shows that the follower itself was paused.
    private static final int OWN_PAUSE_MS = 200;

    private final Standing me;
    private final AdaptiveTimeout delays = new AdaptiveTimeout();
    /// Null unless this node has doubted a leader, and has heard from none since.
    private Quorum.Doubt latest;

    Doubting(Standing me) {
        this.me = me;
    }

    /// Called when a fetch is sent. Sets the time at which the leader is doubted, allowing for the fetch's maximum
    /// wait.
    void asked(Role.Follower it) {
        it.askedMs = me.nowMs;
        if (!me.timeouts.isFast() || it.doubts || !isWarm(it)) return;
        it.doubtAtMs = me.nowMs + me.timeouts.fetchWaitMs() + delays.patienceMs(me.nowMs);
    }

    /// Called for a fetch response, which alone clears a doubt: a leader that only sends BeginQuorumEpoch may be unable
    /// to receive.
    void answered(Role.Follower it) {
        latest = null;
        it.doubts = false;
        it.doubtAtMs = Long.MAX_VALUE;
        if (isWarm(it)) delays.saw(me.nowMs - it.askedMs - me.timeouts.fetchWaitMs(), me.nowMs);
    }

    private boolean isWarm(Role.Follower it) {
        return it.hasFetched && it.askedMs - it.sinceMs >= AdaptiveTimeout.WARM_UP_MS;
    }

    void work(Role.Follower it) {
        if (me.nowMs < it.doubtAtMs) return;
        if (it.doubts || me.nowMs - it.doubtAtMs < OWN_PAUSE_MS) doubt(it);
        else it.doubtAtMs = me.nowMs + delays.patienceMs(me.nowMs);
    }

    void doubt(Role.Follower it) {
        boolean isNew = !it.doubts;
        it.doubts = true;
        if (isNew) latest = new Quorum.Doubt(it.leaderId, it.inFlight != null, it.askedMs);
        if (me.mayStand()) {
            it.doubtAtMs = Long.MAX_VALUE;
            if (isNew) it.fetchDeadlineMs = Math.min(it.fetchDeadlineMs, me.nowMs + TURN_MS * rank(it));
            return;
        }
        it.doubtAtMs = me.nowMs + SCOUT_MS;
        for (Voter each : me.voters().voters()) {
            if (each.id() != it.leaderId && each.id() != me.self.id()) me.send(each.id(), me.fetch());
        }
    }

    Quorum.Doubt takeLatest() {
        Quorum.Doubt taken = latest;
        latest = null;
        return taken;
    }

    private long rank(Role.Follower it) {
        return me.voters().voters().stream().filter(each -> each.id() != it.leaderId && each.id() < me.self.id())
                .count();
    }

    /// Whether a doubting observer should ignore a response that names no leader. Acting on it would make the observer
    /// try the bootstrap servers in turn, and wait for the unresponsive one.
    boolean isOfNoUse(int from, Answer answer) {
        return me.role instanceof Role.Follower it && it.doubts && !me.mayStand() && from != it.leaderId
                && answer.leaderId() < 0;
    }

    /// Lets a voter that asks for a pre-vote go first, or returns false. Of two that have both begun early, only one
    /// may go on: the one with the longer log, or else with the lower id. Later pre-votes are ordinary ones, so a voter
    /// that cannot win blocks nobody for long.
    boolean yieldsTo(Request.Vote other) {
        if (me.role instanceof Role.Follower it && it.doubts) {
            it.fetchDeadlineMs = Math.max(it.fetchDeadlineMs, me.nowMs + YIELD_MS);
        }
        return !standsEarly() || other.end().compareTo(me.end()) > 0 || other.candidate().id() < me.self.id();
    }

    boolean standsEarly() {
        return me.role instanceof Role.Prospective(_, Tally tally) && tally.isEarly();
    }
}
