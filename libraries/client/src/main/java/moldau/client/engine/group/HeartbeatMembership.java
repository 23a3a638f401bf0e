package moldau.client.engine.group;

import java.util.List;
import moldau.wire.Errors;
import moldau.wire.message.ConsumerGroupHeartbeatRequest;
import moldau.wire.message.ConsumerGroupHeartbeatRequest.TopicPartitions;
import moldau.wire.message.ConsumerGroupHeartbeatResponse;

/// The state machine of a consumer group's member (KIP-848). It decides when a heartbeat is sent and what it contains,
/// and handles the responses. It does no I/O.
///
/// ```
///   UNSUBSCRIBED --subscribe--> JOINING --answered--> IN --fenced, or no poll--> EXPELLED
///                                  ^                                                |
///                                  +------------------ partitions dropped ----------+
/// ```
///
/// A heartbeat has only the fields that changed since the previous one. After a failure all fields are sent, because
/// the coordinator may have missed some. It responds to such a heartbeat with the full assignment.
final class HeartbeatMembership implements HeartbeatSchedule<ConsumerGroupHeartbeatRequest> {
    private static final int JOINS = 0;
    private static final int LEAVES = -1;
    /// The member epoch with which a static member leaves temporarily. It keeps its partitions until its session
    /// expires (KIP-345).
    private static final int IS_AWAY = -2;

    enum State {
        UNSUBSCRIBED,
        JOINING,
        IN,
        EXPELLED
    }

    /// The action that a heartbeat response requires.
    enum Outcome {
        NOTHING,
        /// Apply the assignment in the response.
        TAKE,
        /// Drop all partitions as lost, because other members may own them.
        LOSE,
        /// The program has to be told of the error.
        FAIL
    }

    /// The fields of a heartbeat that can change.
    private record SentFields(List<String> topics, String expression, List<TopicPartitions> owned) {}

    private final ConsumerGroupHeartbeatRequest introduction;
    private final long backoffMs;
    private State state = State.UNSUBSCRIBED;
    private int epoch = JOINS;
    private int tenure;
    private SentFields truth = new SentFields(List.of(), "", List.of());
    /// The fields as they were last sent, or null if the next heartbeat must include all fields.
    private SentFields sentFields;
    private boolean hasHadExpression;
    /// Whether the coordinator may know this member.
    private boolean isKnown;
    private ConsumerGroupHeartbeatResponse.Assignment target;
    private ConsumerGroupHeartbeatRequest unanswered;
    private long sentMs;
    private long beatAtMs;
    private long notBeforeMs = Long.MIN_VALUE;

    /// @param introduction a heartbeat with the constant fields: ids, rack, assignor and rebalance timeout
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

    /// Returns the member epoch, or -1 before joining. An expelled member reports its last epoch until it has dropped
    /// its partitions, because a transactional commit with -1 would not be fenced.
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

    /// Updates a queued commit to the current member epoch, unless the member has given up partitions since.
    CommitIdentity renewed(CommitIdentity asked) {
        return state == State.IN && asked.generation() > JOINS && asked.tenure() == tenure ? identity() : asked;
    }

    /// @param expression empty for none
    void subscribe(List<String> topics, String expression) {
        truth = new SentFields(List.copyOf(topics), expression, truth.owned);
        hasHadExpression |= !expression.isEmpty();
        if (state == State.UNSUBSCRIBED) state = State.JOINING;
    }

    /// Sets the owned partitions that the next heartbeat reports.
    void owns(List<TopicPartitions> owned) {
        if (state != State.IN) return;
        if (!truth.owned.stream().allMatch(each -> keeps(owned, each))) tenure++;
        truth = new SentFields(truth.topics, truth.expression, List.copyOf(owned));
        // Every assignment is acknowledged, even if it changes nothing here. The coordinator may have assigned a
        // partition and revoked it between two polls, and gives it to nobody else until the member reports.
        if (sentFields != null) sentFields = new SentFields(sentFields.topics, sentFields.expression, null);
    }

    private static boolean keeps(List<TopicPartitions> owned, TopicPartitions before) {
        return owned.stream().anyMatch(each ->
                each.topicId().equals(before.topicId()) && each.partitions().containsAll(before.partitions()));
    }

    /// Schedules the next heartbeat for now.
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
        return truth.equals(sentFields) ? Math.max(beatAtMs, notBeforeMs) : notBeforeMs;
    }

    @Override
    public ConsumerGroupHeartbeatRequest beat(long nowMs) {
        if (nowMs < dueMs()) return null;
        boolean isWhole = sentFields == null;
        boolean saysExpression = isWhole ? hasHadExpression : !truth.expression.equals(sentFields.expression);
        unanswered = (isWhole ? introduction : bare()).withMemberEpoch(epoch)
                .withSubscribedTopicNames(isWhole || !truth.topics.equals(sentFields.topics) ? truth.topics : null)
                .withSubscribedTopicRegex(saysExpression ? truth.expression : null)
                .withTopicPartitions(isWhole || !truth.owned.equals(sentFields.owned) ? truth.owned : null);
        sentFields = truth;
        isKnown = true;
        sentMs = nowMs;
        return unanswered;
    }

    private ConsumerGroupHeartbeatRequest bare() {
        return introduction.withRackId(null).withRebalanceTimeoutMs(-1).withServerAssignor(null)
                .withSubscribedTopicNames(null).withSubscribedTopicRegex(null).withTopicPartitions(null);
    }

    /// Handles a heartbeat that got no response or an error. The next one includes all fields.
    @Override
    public void failed(ConsumerGroupHeartbeatRequest request, long nowMs) {
        if (request != unanswered) return;
        unanswered = null;
        sentFields = null;
        notBeforeMs = nowMs + backoffMs;
    }

    Outcome answered(ConsumerGroupHeartbeatRequest request, ConsumerGroupHeartbeatResponse answer, long nowMs) {
        // The response is stale if the member has left the group since it sent the request.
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

    /// Returns whether this is still the member's target assignment.
    boolean isTarget(ConsumerGroupHeartbeatResponse.Assignment assignment) {
        return assignment == target;
    }

    /// Handles an exceeded `max.poll.interval.ms`.
    ///
    /// @return the leaving heartbeat, or null if the member is not in the group
    @Override
    public ConsumerGroupHeartbeatRequest expire() {
        if (state != State.IN) return null;
        out(State.EXPELLED);
        return leaveRequest(introduction.instanceId() != null);
    }

    /// Lets an expelled member rejoin, now that it has dropped its lost partitions.
    void dropped() {
        if (state != State.EXPELLED) return;
        state = State.JOINING;
        epoch = JOINS;
    }

    /// Ends the membership.
    ///
    /// @param isBack whether a static member leaves only temporarily, and keeps its partitions
    /// @return the leaving heartbeat, or null if the coordinator does not know the member
    ConsumerGroupHeartbeatRequest unsubscribe(boolean isBack) {
        boolean wasKnown = isKnown;
        out(State.UNSUBSCRIBED);
        truth = new SentFields(List.of(), "", List.of());
        return wasKnown ? leaveRequest(isBack) : null;
    }

    private ConsumerGroupHeartbeatRequest leaveRequest(boolean isBack) {
        assert !isBack || introduction.instanceId() != null : "a dynamic member cannot come back";
        isKnown = isBack;
        return bare().withMemberEpoch(isBack ? IS_AWAY : LEAVES);
    }

    private void out(State next) {
        state = next;
        if (next == State.UNSUBSCRIBED) epoch = JOINS;
        tenure++;
        truth = new SentFields(truth.topics, truth.expression, List.of());
        sentFields = null;
        target = null;
        unanswered = null;
    }
}
