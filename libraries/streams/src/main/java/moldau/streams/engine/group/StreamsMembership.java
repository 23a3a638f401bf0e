package moldau.streams.engine.group;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import moldau.client.engine.group.CommitIdentity;
import moldau.client.engine.group.HeartbeatSchedule;
import moldau.streams.processor.TaskId;
import moldau.wire.Errors;
import moldau.wire.message.StreamsGroupHeartbeatRequest;
import moldau.wire.message.StreamsGroupHeartbeatRequest.TaskOffset;
import moldau.wire.message.StreamsGroupHeartbeatResponse;
import moldau.wire.message.StreamsGroupHeartbeatResponse.EndpointPartitions;
import moldau.wire.message.StreamsGroupHeartbeatResponse.Status;

/// The state machine of one thread's membership in a streams group (KIP-1071). It decides when to send a heartbeat,
/// builds the request and handles the response. It does no I/O.
///
/// ```
///   OUT --introduced--> JOINING --answered--> IN --fenced, or no poll--> EXPELLED
///                          ^                                                |
///                          +------------------- tasks dropped --------------+
/// ```
///
/// The member reports a task as owned from its assignment until the thread has closed it. The broker may immediately
/// reassign a task that is not reported, even while the thread is opening it.
public final class StreamsMembership implements HeartbeatSchedule<StreamsGroupHeartbeatRequest> {
    /// The status codes of a StreamsGroupHeartbeat response.
    public static final byte MISSING_SOURCE_TOPICS = 1;
    public static final byte INCORRECTLY_PARTITIONED_TOPICS = 2;
    public static final byte MISSING_INTERNAL_TOPICS = 3;
    public static final byte SHUTDOWN_APPLICATION = 4;
    public static final byte ASSIGNMENT_DELAYED = 5;

    private static final int JOINS = 0;
    private static final int LEAVES = -1;
    private static final int IS_AWAY = -2;
    /// The backoff after a heartbeat fails with a non-retriable error, such as a temporarily rejected join.
    private static final long REFUSED_MS = 500;

    public enum State { OUT, JOINING, IN, EXPELLED }

    /// A member's tasks by role. A thread treats warm-up tasks like standby tasks.
    public record Roles(Set<TaskId> active, Set<TaskId> standby, Set<TaskId> warmup) {
        static final Roles NONE = new Roles(Set.of(), Set.of(), Set.of());

        Roles with(Roles other) {
            return new Roles(both(active, other.active), both(standby, other.standby), both(warmup, other.warmup));
        }

        public Set<TaskId> copies() {
            return both(standby, warmup);
        }

        private static Set<TaskId> both(Set<TaskId> some, Set<TaskId> others) {
            var all = new TreeSet<>(some);
            all.addAll(others);
            return all;
        }
    }

    /// An assignment that the thread must apply. In a new epoch the same tasks may have different partitions.
    ///
    /// @param round how often the thread has dropped its tasks; a new value makes it apply the same assignment again
    public record Orders(Roles tasks, List<EndpointPartitions> endpoints, int epoch, int round, boolean isToEnd) {}

    private final long backoffMs;
    private StreamsGroupHeartbeatRequest introduction;
    private State state = State.OUT;
    private int epoch = JOINS;
    private int tenure;
    private int round;
    /// Whether the coordinator may know this member.
    private boolean isKnown;
    private boolean startsRound;
    private boolean requestsShutdown;
    private Roles assigned = Roles.NONE;
    private Roles held = Roles.NONE;
    /// The owned tasks that were last reported to the coordinator. Null if they must be sent again.
    private Roles reported;
    /// The task offsets for the next heartbeat. Null if there are no new ones.
    private List<TaskOffset> offsets;
    private long offsetsAtMs = Long.MAX_VALUE;
    private int offsetIntervalMs;
    private List<EndpointPartitions> endpoints = List.of();
    private int endpointsEpoch;
    private List<Status> statuses = List.of();
    private Orders obeyed;
    private StreamsGroupHeartbeatRequest unanswered;
    private boolean isUnansweredOfRound;
    private long sentMs;
    private long beatAtMs;
    private long notBeforeMs = Long.MIN_VALUE;

    public StreamsMembership(long backoffMs) {
        this.backoffMs = backoffMs;
    }

    /// @param introduction the constant fields of the join request: ids, topology, endpoint, tags and rebalance timeout
    public void introduce(StreamsGroupHeartbeatRequest introduction) {
        this.introduction = introduction;
        state = State.JOINING;
    }

    public State state() {
        return state;
    }

    /// Returns the member epoch, or -1 before the member has joined. A fenced member keeps its last epoch until it has
    /// dropped its tasks, so that a transaction cannot commit their offsets as a non-member and escape fencing.
    public int epoch() {
        return epoch > JOINS ? epoch : -1;
    }

    public CommitIdentity identity() {
        return state != State.IN ? CommitIdentity.OUT
                : new CommitIdentity(Errors.NONE, epoch, introduction.memberId(), introduction.instanceId(), tenure);
    }

    /// Updates a commit to the current member epoch, provided that no active task was revoked since the commit began.
    /// The epoch advances with every change of the group.
    public CommitIdentity renewed(CommitIdentity asked) {
        return state == State.IN && asked.generation() > JOINS && asked.tenure() == tenure ? identity() : asked;
    }

    /// Makes the next heartbeat go out immediately.
    public void hurry() {
        beatAtMs = Long.MIN_VALUE;
    }

    /// Called when the thread has dropped its tasks. It reopens them after a heartbeat confirms that it still owns
    /// them.
    public void startRound(boolean requestsShutdown) {
        this.requestsShutdown |= requestsShutdown;
        startsRound = true;
        hurry();
    }

    /// Whether it is time to report task offsets. Always false with older brokers, which reject them.
    public boolean wantsOffsets(long nowMs) {
        return state == State.IN && nowMs >= offsetsAtMs;
    }

    /// @param sums each task's sum of changelog offsets; negative for a running task
    public void report(Map<TaskId, Long> sums, long nowMs) {
        offsets = sums.entrySet().stream().filter(each -> each.getValue() >= 0).map(each -> new TaskOffset(
                Integer.toString(each.getKey().subtopology()), each.getKey().partition(), each.getValue())).toList();
        offsetsAtMs = nowMs + offsetIntervalMs;
        // Send the offsets immediately, so that the first assignment takes them into account.
        if (obeyed == null && !offsets.isEmpty()) hurry();
    }

    @Override
    public boolean isIn() {
        return state == State.IN;
    }

    @Override
    public long dueMs() {
        if (unanswered != null || state == State.OUT || state == State.EXPELLED) return Long.MAX_VALUE;
        return reported == null ? notBeforeMs : Math.max(beatAtMs, notBeforeMs);
    }

    @Override
    public StreamsGroupHeartbeatRequest beat(long nowMs) {
        if (nowMs < dueMs()) return null;
        // The endpoint is always sent, because Kafka's broker clears it when a heartbeat omits it.
        var request = (state == State.JOINING ? introduction : bare().withUserEndpoint(introduction.userEndpoint()))
                .withMemberEpoch(epoch).withEndpointInformationEpoch(endpointsEpoch).withTaskOffsets(offsets);
        Roles claimed = held.with(assigned);
        if (!claimed.equals(reported)) {
            request = request.withActiveTasks(rows(claimed.active)).withStandbyTasks(rows(claimed.standby))
                    .withWarmupTasks(rows(claimed.warmup));
        }
        unanswered = request.withShutdownApplication(requestsShutdown);
        isUnansweredOfRound = startsRound;
        startsRound = false;
        reported = claimed;
        offsets = null;
        isKnown = true;
        sentMs = nowMs;
        beatAtMs = Long.MAX_VALUE;
        return unanswered;
    }

    private StreamsGroupHeartbeatRequest bare() {
        return StreamsGroupHeartbeatRequest.DEFAULT.withGroupId(introduction.groupId())
                .withMemberId(introduction.memberId()).withInstanceId(introduction.instanceId())
                .withShutdownApplication(requestsShutdown);
    }

    private static List<StreamsGroupHeartbeatRequest.Tasks> rows(Set<TaskId> tasks) {
        var partitions = new TreeMap<Integer, List<Integer>>();
        for (TaskId each : tasks) {
            partitions.computeIfAbsent(each.subtopology(), _ -> new ArrayList<>()).add(each.partition());
        }
        return partitions.entrySet().stream()
                .map(each -> new StreamsGroupHeartbeatRequest.Tasks(each.getKey().toString(),
                        each.getValue())).toList();
    }

    private static Set<TaskId> tasks(List<StreamsGroupHeartbeatResponse.Tasks> rows) {
        var tasks = new TreeSet<TaskId>();
        for (var row : rows == null ? List.<StreamsGroupHeartbeatResponse.Tasks>of() : rows) {
            for (int each : row.partitions()) tasks.add(new TaskId(Integer.parseInt(row.subtopologyId()), each));
        }
        return tasks;
    }

    @Override
    public void failed(StreamsGroupHeartbeatRequest request, long nowMs) {
        if (request != unanswered) return;
        unanswered = null;
        reported = null;
        startsRound |= isUnansweredOfRound;
        notBeforeMs = nowMs + backoffMs;
    }

    /// @return false if the response is stale, because the member has left the group since it sent the request
    public boolean answered(StreamsGroupHeartbeatRequest request, StreamsGroupHeartbeatResponse answer, long nowMs) {
        if (request != unanswered) return false;
        short error = answer.errorCode();
        if (error != Errors.NONE) {
            failed(request, nowMs);
            if (!Errors.retriable(error)) notBeforeMs = nowMs + Math.max(backoffMs, REFUSED_MS);
            if (isExpulsion(request, error) || error == Errors.FENCED_INSTANCE_ID) out(State.EXPELLED);
            return true;
        }
        unanswered = null;
        state = State.IN;
        epoch = answer.memberEpoch();
        beatAtMs = Math.min(beatAtMs, sentMs + answer.heartbeatIntervalMs());
        if (isUnansweredOfRound) round++;
        if (answer.status() != null) statuses = answer.status();
        if (answer.activeTasks() != null) {
            assigned = new Roles(
                    tasks(answer.activeTasks()), tasks(answer.standbyTasks()), tasks(answer.warmupTasks()));
        }
        if (answer.partitionsByUserEndpoint() != null) endpoints = answer.partitionsByUserEndpoint();
        endpointsEpoch = answer.endpointInformationEpoch();
        if (offsetIntervalMs == 0 && answer.taskOffsetIntervalMs() > 0) offsetsAtMs = nowMs;
        offsetIntervalMs = answer.taskOffsetIntervalMs();
        if (offsetIntervalMs == 0) offsetsAtMs = Long.MAX_VALUE;
        return true;
    }

    /// Whether the error means that the member was removed from the group and may rejoin. `GROUP_ID_NOT_FOUND` counts
    /// too, because a group can be deleted when its last member is removed.
    public static boolean isExpulsion(StreamsGroupHeartbeatRequest request, short error) {
        return error == Errors.UNKNOWN_MEMBER_ID || error == Errors.FENCED_MEMBER_EPOCH
                || error == Errors.GROUP_ID_NOT_FOUND && request.memberEpoch() != JOINS;
    }

    public List<Status> statuses() {
        return statuses;
    }

    private boolean has(byte code) {
        return statuses.stream().anyMatch(each -> each.statusCode() == code);
    }

    /// Returns the assignment that the thread has yet to apply, or null. An empty assignment is not passed on while the
    /// group is waiting for topics or delaying its assignment.
    public Orders orders() {
        if (state != State.IN) return null;
        boolean isToEnd = has(SHUTDOWN_APPLICATION);
        boolean waits = has(MISSING_SOURCE_TOPICS) || has(INCORRECTLY_PARTITIONED_TOPICS)
                || has(MISSING_INTERNAL_TOPICS) || has(ASSIGNMENT_DELAYED);
        if (waits && !isToEnd && assigned.equals(Roles.NONE) && held.equals(Roles.NONE)) return null;
        var orders = new Orders(assigned, endpoints, epoch, round, isToEnd);
        if (orders.equals(obeyed)) return null;
        held = held.with(assigned);
        return orders;
    }

    /// Records that the thread has applied this assignment, and owns no other tasks.
    public void obeyed(Orders orders) {
        if (state != State.IN) return;
        if (!orders.tasks.active.containsAll(held.active)) tenure++;
        // Revoked tasks leave state on disk, so report their offsets right away.
        if (!orders.tasks.equals(held) && offsetIntervalMs > 0) offsetsAtMs = Long.MIN_VALUE;
        obeyed = orders;
        held = orders.tasks;
        if (!held.with(assigned).equals(reported)) hurry();
    }

    /// Leaves the group because the thread has exceeded `max.poll.interval.ms`.
    ///
    /// @return the leave heartbeat to send; null if the member is not in the group
    @Override
    public StreamsGroupHeartbeatRequest expire() {
        if (state != State.IN) return null;
        out(State.EXPELLED);
        return leaveRequest(introduction.instanceId() != null);
    }

    /// The tasks that were lost are closed, so the member may join again.
    public void dropped() {
        if (state != State.EXPELLED) return;
        state = State.JOINING;
        epoch = JOINS;
    }

    /// @param isBack whether the member leaves temporarily and keeps its tasks, which only a static member can do
    /// @return the leave heartbeat to send; null if the coordinator does not know the member
    public StreamsGroupHeartbeatRequest leave(boolean isBack) {
        out(State.OUT);
        return isKnown ? leaveRequest(isBack) : null;
    }

    private StreamsGroupHeartbeatRequest leaveRequest(boolean isBack) {
        isKnown = isBack && state != State.OUT;
        return bare().withMemberEpoch(isBack ? IS_AWAY : LEAVES);
    }

    private void out(State next) {
        state = next;
        tenure++;
        round++;
        assigned = Roles.NONE;
        held = Roles.NONE;
        reported = null;
        offsets = null;
        offsetIntervalMs = 0;
        statuses = List.of();
        unanswered = null;
    }
}
