package moldau.replication.raft;

import moldau.replication.UsualDelays;

/// Lets a follower give up on a dead or silent leader before the fetch timeout ends.
///
/// A voter in doubt starts a pre-vote, which only voters with doubts of their own grant (KIP-996): they are its
/// witnesses. An observer in doubt asks the other voters who leads.
final class Doubting {
    /// Voters stand one after the other, so that they do not split the vote.
    static final int TURN_MS = 40;
    /// A voter that has granted a pre-vote leaves the other this long to ask for the vote itself.
    private static final int YIELD_MS = 300;
    private static final int SCOUT_MS = 50;
    /// A timer that is this late shows that the follower itself was paused.
    private static final int OWN_PAUSE_MS = 200;

    private final Standing me;
    private final UsualDelays delays = new UsualDelays();
    /// Null unless this node has doubted a leader, and has heard from none since.
    private Quorum.Doubt latest;

    Doubting(Standing me) {
        this.me = me;
    }

    /// A fetch has left, which the leader may hold back for a while.
    void asked(Role.Follower it) {
        it.askedMs = me.nowMs;
        if (!me.timeouts.isFast() || it.doubts || !isWarm(it)) return;
        it.doubtAtMs = me.nowMs + me.timeouts.fetchWaitMs() + delays.patienceMs(me.nowMs);
    }

    /// Only an answer ends a doubt. A leader that merely announces itself may be unable to hear anybody.
    void answered(Role.Follower it) {
        latest = null;
        it.doubts = false;
        it.doubtAtMs = Long.MAX_VALUE;
        if (isWarm(it)) delays.saw(me.nowMs - it.askedMs - me.timeouts.fetchWaitMs(), me.nowMs);
    }

    private boolean isWarm(Role.Follower it) {
        return it.hasFetched && it.askedMs - it.sinceMs >= UsualDelays.WARM_UP_MS;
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

    /// Whether an observer in doubt has only learnt that there is an election. If it acted on that, it would go on to
    /// ask the bootstrap servers in turn, and wait for the silent one.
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
