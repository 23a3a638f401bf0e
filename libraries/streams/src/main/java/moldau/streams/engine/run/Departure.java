package moldau.streams.engine.run;

import moldau.streams.engine.group.Directions;

/// A thread's way out of an instance that is being closed: it says so to the group, and works on until others have
/// its tasks or the time is over.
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
        GIVE_UP
    }

    private final long untilMs;
    private long askAtMs;
    private long answerByMs = Long.MAX_VALUE;
    private boolean hasAsked;
    /// Null until the group has answered.
    private Directions.Leave answer;

    Departure(long untilMs) {
        this.untilMs = untilMs;
    }

    /// @param leave in an assignment for which the thread had said that it is leaving
    void answered(Directions.Leave leave, long nowMs) {
        answer = leave;
        askAtMs = nowMs + ASK_AGAIN_MS;
    }

    /// @param isSettled whether the group is through with its last rebalance
    Next next(long nowMs, boolean isSettled) {
        if (answer == Directions.Leave.GO) return Next.LEAVE;
        if (answer == Directions.Leave.UNHEARD || nowMs >= untilMs) return Next.GIVE_UP;
        if (answer != null) return isSettled && nowMs >= askAtMs ? Next.ASK : Next.WORK;
        if (!hasAsked) answerByMs = nowMs + ANSWER_MS;
        hasAsked = true;
        if (nowMs >= answerByMs) return Next.GIVE_UP;
        return isSettled ? Next.ASK : Next.REST;
    }
}
