package moldau.client.engine.group;

import java.util.List;
import moldau.wire.Errors;
import moldau.wire.message.ConsumerGroupHeartbeatRequest;
import moldau.wire.message.ConsumerGroupHeartbeatRequest.TopicPartitions;
import moldau.wire.message.ConsumerGroupHeartbeatResponse;

/// One member of a group that its broker shares out (KIP-848), as a machine: it says when a heartbeat is due and
/// what is in it, and eats the answers. No I/O.
///
/// ```
///   UNSUBSCRIBED --subscribe--> JOINING --answered--> IN --fenced, or no poll--> EXPELLED
///                                  ^                                                |
///                                  +------------------ partitions dropped ----------+
/// ```
///
/// A heartbeat says only what changed since the one before. All is said again after one that failed, for nobody knows
/// what the coordinator has heard; it answers such a one with the whole assignment.
final class HeartbeatMembership implements HeartbeatSchedule<ConsumerGroupHeartbeatRequest> {
    private static final int JOINS = 0;
    private static final int LEAVES = -1;
    /// A static member keeps its partitions until its session ends (KIP-345).
    private static final int IS_AWAY = -2;

    enum State {
        UNSUBSCRIBED,
        JOINING,
        IN,
        EXPELLED
    }

    /// What follows from an answer.
    enum Outcome {
        NOTHING,
        /// The partitions of the answer are to be read.
        TAKE,
        /// What is held belongs to others.
        LOSE,
        /// The program has to be told of the error.
        FAIL
    }

    /// What a member says that may change.
    private record Said(List<String> topics, String expression, List<TopicPartitions> owned) {}

    private final ConsumerGroupHeartbeatRequest introduction;
    private final long backoffMs;
    private State state = State.UNSUBSCRIBED;
    private int epoch = JOINS;
    private int tenure;
    private Said truth = new Said(List.of(), "", List.of());
    /// Null when all has to be said.
    private Said said;
    private boolean hasHadExpression;
    /// Whether the coordinator may know this member.
    private boolean isKnown;
    private ConsumerGroupHeartbeatResponse.Assignment target;
    private ConsumerGroupHeartbeatRequest unanswered;
    private long sentMs;
    private long beatAtMs;
    private long notBeforeMs = Long.MIN_VALUE;

    /// @param introduction all that never changes: ids, rack, assignor and the time that a rebalance may take
    HeartbeatMembership(ConsumerGroupHeartbeatRequest introduction, long backoffMs) {
        this.introduction = introduction;
        this.backoffMs = backoffMs;
    }

    State state() {
        return state;
    }

    List<String> topics() {
        return truth.topics;
    }

    /// -1 while it has not joined. One that was expelled goes by its last epoch until it has dropped its partitions,
    /// so that a transaction cannot commit their offsets as those of no member.
    int epoch() {
        return epoch > JOINS ? epoch : -1;
    }

    CommitIdentity identity() {
        return switch (state) {
            case UNSUBSCRIBED -> CommitIdentity.NO_MEMBER;
            case JOINING, EXPELLED -> CommitIdentity.OUT;
            case IN -> new CommitIdentity(
                    Errors.NONE, epoch, introduction.memberId(), introduction.instanceId(), tenure);
        };
    }

    /// An epoch passes whenever the group changes. A commit goes with the newest if nothing was given up since.
    CommitIdentity renewed(CommitIdentity asked) {
        return state == State.IN && asked.generation() > JOINS && asked.tenure() == tenure ? identity() : asked;
    }

    /// @param expression empty for none
    void subscribe(List<String> topics, String expression) {
        truth = new Said(List.copyOf(topics), expression, truth.owned);
        hasHadExpression |= !expression.isEmpty();
        if (state == State.UNSUBSCRIBED) state = State.JOINING;
    }

    /// The member reads these and no others.
    void owns(List<TopicPartitions> owned) {
        if (state != State.IN) return;
        if (!truth.owned.stream().allMatch(each -> keeps(owned, each))) tenure++;
        truth = new Said(truth.topics, truth.expression, List.copyOf(owned));
        // Every assignment is acknowledged, even if it changes nothing here. The coordinator may have assigned a
        // partition and revoked it between two polls, and gives it to nobody else until the member reports.
        if (said != null) said = new Said(said.topics, said.expression, null);
    }

    private static boolean keeps(List<TopicPartitions> owned, TopicPartitions before) {
        return owned.stream().anyMatch(each ->
                each.topicId().equals(before.topicId()) && each.partitions().containsAll(before.partitions()));
    }

    /// Has the next heartbeat leave at once.
    void hurry(long nowMs) {
        beatAtMs = Math.min(beatAtMs, nowMs);
    }

    @Override
    public boolean isIn() {
        return state == State.IN;
    }

    @Override
    public long dueMs() {
        if (unanswered != null || state == State.UNSUBSCRIBED || state == State.EXPELLED) return Long.MAX_VALUE;
        return truth.equals(said) ? Math.max(beatAtMs, notBeforeMs) : notBeforeMs;
    }

    @Override
    public ConsumerGroupHeartbeatRequest beat(long nowMs) {
        if (nowMs < dueMs()) return null;
        boolean isWhole = said == null;
        boolean saysExpression = isWhole ? hasHadExpression : !truth.expression.equals(said.expression);
        unanswered = (isWhole ? introduction : bare()).withMemberEpoch(epoch)
                .withSubscribedTopicNames(isWhole || !truth.topics.equals(said.topics) ? truth.topics : null)
                .withSubscribedTopicRegex(saysExpression ? truth.expression : null)
                .withTopicPartitions(isWhole || !truth.owned.equals(said.owned) ? truth.owned : null);
        said = truth;
        isKnown = true;
        sentMs = nowMs;
        return unanswered;
    }

    private ConsumerGroupHeartbeatRequest bare() {
        return introduction.withRackId(null).withRebalanceTimeoutMs(-1).withServerAssignor(null)
                .withSubscribedTopicNames(null).withSubscribedTopicRegex(null).withTopicPartitions(null);
    }

    /// No answer came to `request`, or one that is an error.
    @Override
    public void failed(ConsumerGroupHeartbeatRequest request, long nowMs) {
        if (request != unanswered) return;
        unanswered = null;
        said = null;
        notBeforeMs = nowMs + backoffMs;
    }

    Outcome answered(ConsumerGroupHeartbeatRequest request, ConsumerGroupHeartbeatResponse answer, long nowMs) {
        // It was sent by the member that this one was before it left.
        if (request != unanswered) return Outcome.NOTHING;
        short error = answer.errorCode();
        if (error != Errors.NONE) {
            failed(request, nowMs);
            // When a member's session has ended, its group may be deleted, or become a classic one again.
            boolean mayJoinAgain = error == Errors.UNKNOWN_MEMBER_ID || error == Errors.FENCED_MEMBER_EPOCH
                    || error == Errors.GROUP_ID_NOT_FOUND && request.memberEpoch() > JOINS;
            if (mayJoinAgain || error == Errors.FENCED_INSTANCE_ID) out(State.EXPELLED);
            if (mayJoinAgain) return Outcome.LOSE;
            return Errors.retriable(error) ? Outcome.NOTHING : Outcome.FAIL;
        }
        unanswered = null;
        state = State.IN;
        epoch = answer.memberEpoch();
        beatAtMs = sentMs + answer.heartbeatIntervalMs();
        if (answer.assignment() == null || answer.assignment().equals(target)) return Outcome.NOTHING;
        target = answer.assignment();
        return Outcome.TAKE;
    }

    /// Whether that is still what the member is to read.
    boolean isTarget(ConsumerGroupHeartbeatResponse.Assignment assignment) {
        return assignment == target;
    }

    /// The program has not polled for too long.
    ///
    /// @return what tells the coordinator; null if the member is not in the group anyway
    @Override
    public ConsumerGroupHeartbeatRequest expire() {
        if (state != State.IN) return null;
        out(State.EXPELLED);
        return farewell(introduction.instanceId() != null);
    }

    /// What was lost is not read any more, so the member may join again.
    void dropped() {
        if (state != State.EXPELLED) return;
        state = State.JOINING;
        epoch = JOINS;
    }

    /// @param isBack whether the member's partitions are to wait for it, which only those of a static member can
    /// @return what tells the coordinator; null if it does not know the member
    ConsumerGroupHeartbeatRequest unsubscribe(boolean isBack) {
        boolean wasKnown = isKnown;
        out(State.UNSUBSCRIBED);
        truth = new Said(List.of(), "", List.of());
        return wasKnown ? farewell(isBack) : null;
    }

    private ConsumerGroupHeartbeatRequest farewell(boolean isBack) {
        assert !isBack || introduction.instanceId() != null : "a dynamic member cannot come back";
        isKnown = isBack;
        return bare().withMemberEpoch(isBack ? IS_AWAY : LEAVES);
    }

    private void out(State next) {
        state = next;
        if (next == State.UNSUBSCRIBED) epoch = JOINS;
        tenure++;
        truth = new Said(truth.topics, truth.expression, List.of());
        said = null;
        target = null;
        unanswered = null;
    }
}
