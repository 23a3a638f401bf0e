package moldau.streams.engine.run;

import moldau.streams.engine.group.Directions;
import moldau.streams.engine.store.Times;

/// A thread's way out of an instance that is being closed: it says so to the group, and works on until others have
/// its tasks, their copies make no more progress, or the time is over.
final class Departure {
    /// A group that takes longer to answer waits for a member that is gone.
    private static final long ANSWER_MS = 5_000;
    /// Members of Kafka Streams do not say when their state is ready, so the leader is asked again and again.
    private static final long ASK_AGAIN_MS = 3_000;

    enum Next {
        WORK,
        /// Commit, and have the group rebalance.
        ASK,
        /// Begin nothing: without an answer of the group it could not be committed.
        REST,
        /// The tasks are with others.
        LEAVE,
        /// Others have begun to take the tasks, and must not wait for this thread when they rebalance next.
        LEAVE_EARLY,
        /// The group has not answered. The thread has begun a rebalance, which would give it tasks and then wait for
        /// its session to end.
        LEAVE_UNANSWERED,
        /// Nobody is taking the tasks.
        GIVE_UP
    }

    private final long patienceMs;
    private final long latestMs;
    private long untilMs;
    private long askAtMs;
    private long answerByMs = Long.MAX_VALUE;
    private boolean hasAsked;
    /// Null until the group has answered.
    private Directions.Leave answer;

    /// @param patienceMs how long it goes on without progress
    /// @param limitMs how long it goes on at most
    Departure(long nowMs, long patienceMs, long limitMs) {
        this.patienceMs = patienceMs;
        this.latestMs = Times.sum(nowMs, limitMs);
        progressed(nowMs);
    }

    /// Other instances have got further with their copies.
    void progressed(long nowMs) {
        untilMs = Math.min(latestMs, Times.sum(nowMs, patienceMs));
    }

    /// Whether the group has said that the tasks are on their way to others.
    boolean isAwaited() {
        return answer == Directions.Leave.WAIT;
    }

    /// @param leave in an assignment for which the thread had said that it is leaving
    void answered(Directions.Leave leave, long nowMs) {
        answer = leave;
        askAtMs = nowMs + ASK_AGAIN_MS;
    }

    /// @param isSettled whether the group is through with its last rebalance
    Next next(long nowMs, boolean isSettled) {
        if (answer == Directions.Leave.GO) return Next.LEAVE;
        if (isAwaited() && nowMs >= untilMs) return Next.LEAVE_EARLY;
        if (answer == null && hasAsked && nowMs >= Math.min(untilMs, answerByMs)) return Next.LEAVE_UNANSWERED;
        if (answer == Directions.Leave.UNHEARD || nowMs >= untilMs) return Next.GIVE_UP;
        if (answer != null) return isSettled && nowMs >= askAtMs ? Next.ASK : Next.WORK;
        if (!hasAsked) answerByMs = nowMs + ANSWER_MS;
        hasAsked = true;
        return isSettled ? Next.ASK : Next.REST;
    }
}
