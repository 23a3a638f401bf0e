package moldau.base;

import java.util.function.Consumer;

/// A situation of replication that needs several faults at once, and in which records have been lost before. The code
/// calls [#mark] where it meets one. Seeds that hold prove nothing about code that they never reach, so a large swarm
/// of the simulator fails if one of these is never marked. On a real node, a mark does nothing.
public enum RareSituation {
    /// A leader proposes the ISR without a follower that lags.
    FOLLOWER_LAGS,
    /// A replica that was complete and has flushed all ends the wait for those that are down.
    FLUSHED_LOG_ENDS_THE_WAIT,
    /// A new leader deletes records, because it was down when the leader before did.
    MISSED_DELETION_IS_MADE_UP,
    /// A leader's `min.insync.replicas` changes while its proposal is open.
    MINIMUM_CHANGES_DURING_PROPOSAL,
    /// The controller refuses a proposal, so the leader counts only the old ISR again.
    PROPOSAL_IS_WITHDRAWN,
    /// The controller knows a newer partition than the leader that proposes a change.
    PROPOSAL_IS_OUTDATED,
    /// A proposal reaches the controller that was sent before, so that another copy may be under way.
    PROPOSAL_IS_REPEATED,
    /// Such a proposal names a replica that may not join, so the controller voids all its copies.
    EARLIER_COPIES_ARE_VOIDED,
    /// A leader gets a fetch from a broker's earlier process after one from its next.
    FETCH_OUTLASTS_ITS_PROCESS,
    /// A follower has records that its leader lacks.
    LOGS_DIVERGE,
    /// A follower has to note the epoch before its log may count, and asks first where the logs part.
    FOLLOWER_PROBES,
    /// A follower notes its agreed epoch, because a truncation is about to take the records that show it.
    EPOCH_IS_NOTED_BEFORE_CUT,
    /// A replica's log is lost or back, which ends the leader epoch.
    LOST_LOG_ENDS_EPOCH,
    /// A replica is elected that is eligible, and not in sync.
    ELIGIBLE_LEADER_IS_ELECTED,
    /// Eligible leader replicas are forgotten, because the minimum or their feature changes.
    ELIGIBLE_LEADERS_ARE_FORGOTTEN,
    /// Eligible leader replicas are switched on or off while a partition waits for them.
    FEATURE_SWITCHES_WITHOUT_LEADER,
    /// The controller compares the logs, and elects another replica than the last leader.
    LONGER_LOG_BEATS_LAST_LEADER,
    /// The logs that the controller compares have diverged.
    COMPARED_LOGS_DIVERGE,
    /// The controller compares the logs without a broker that is unregistered.
    ELECTION_WITHOUT_UNREGISTERED_BROKER;

    private static final ThreadLocal<Consumer<RareSituation>> OBSERVER = new ThreadLocal<>();

    public void mark() {
        if (OBSERVER.get() instanceof Consumer<RareSituation> it) it.accept(this);
    }

    /// Tells `observer` of each mark that this thread makes while it runs `task`.
    public static void observe(Consumer<RareSituation> observer, Runnable task) {
        OBSERVER.set(observer);
        try {
            task.run();
        } finally {
            OBSERVER.remove();
        }
    }
}
