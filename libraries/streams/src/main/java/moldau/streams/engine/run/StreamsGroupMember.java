package moldau.streams.engine.run;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.function.Supplier;
import moldau.base.Endpoint;
import moldau.client.Refused;
import moldau.client.config.ConsumerSettings;
import moldau.client.consumer.CloseOptions.GroupMembershipOperation;
import moldau.client.engine.ConsumerContext;
import moldau.client.engine.group.Assignor;
import moldau.client.engine.group.CommitIdentity;
import moldau.client.engine.group.CoordinatorFinder;
import moldau.client.engine.group.GroupMember;
import moldau.client.engine.group.HeartbeatSender;
import moldau.client.engine.group.HeldPartitions;
import moldau.client.net.Links;
import moldau.streams.engine.group.StreamsMembership;
import moldau.streams.engine.group.StreamsMembership.Orders;
import moldau.streams.engine.group.StreamsMembership.State;
import moldau.streams.errors.MissingSourceTopicException;
import moldau.streams.errors.TopologyException;
import moldau.wire.Errors;
import moldau.wire.message.Response;
import moldau.wire.message.StreamsGroupHeartbeatRequest;
import moldau.wire.message.StreamsGroupHeartbeatResponse;
import moldau.wire.message.StreamsGroupHeartbeatResponse.Status;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Connects a thread's consumer to a streams group (KIP-1071), and does the I/O for [StreamsMembership].
///
/// Heartbeats run concurrently with processing, so the state machine is accessed only under its lock. Assignments are
/// applied on the stream thread, within a poll.
final class StreamsGroupMember implements GroupMember {
    private static final Logger LOG = LoggerFactory.getLogger(StreamsGroupMember.class);
    private static final int TICK_MS = 50;
    /// How long a rejected join is retried, because the cause may be members of the previous process that are still
    /// being removed. It is also how long a group status must persist before it is logged.
    private static final long SETTLE_MS = 3_000;
    private static final long LEAVE_TIMEOUT_MS = 3_000;

    private final ConsumerContext context;
    private final Links links;
    private final CoordinatorFinder coordinator;
    private final HeldPartitions held;
    private final StreamsGroupTasks tasks;
    private final StreamsMembership membership;
    private final String memberId = UUID.randomUUID().toString();
    private final String instanceId;
    private final int pollMsMax;
    private final HeartbeatSender<StreamsGroupHeartbeatRequest> sender;
    private long obeyAtMs = Long.MIN_VALUE;
    // These fields are used on the client's event loop.
    private final Map<Byte, Long> statusSinceMs = new HashMap<>();
    private final Map<Byte, String> logged = new HashMap<>();
    private long refusedSinceMs = -1;
    private boolean hasLoggedWaiting;

    /// Thrown if the cluster or the existing group does not support the streams protocol.
    static final class NotTaken extends RuntimeException {
        private static final long serialVersionUID = 1L;

        NotTaken(String why) {
            super(why);
        }
    }

    StreamsGroupMember(
            ConsumerContext context, CoordinatorFinder coordinator, HeldPartitions held, StreamsGroupTasks tasks) {
        this.context = context;
        this.links = context.links();
        this.coordinator = coordinator;
        this.held = held;
        this.tasks = tasks;
        this.instanceId = context.settings().find(ConsumerSettings.GROUP_INSTANCE_ID).orElse(null);
        this.pollMsMax = context.settings().get(ConsumerSettings.MAX_POLL_INTERVAL_MS);
        this.membership = new StreamsMembership(context.backoffMs());
        this.sender = new HeartbeatSender<>(context, coordinator, membership, new Answers(), TICK_MS);
    }

    private <A> A locked(Supplier<A> step) {
        synchronized (membership) {
            return step.get();
        }
    }

    private void change(Runnable step) {
        synchronized (membership) {
            step.run();
        }
    }

    /// Ignores both arguments, because the topology defines the topics and the broker assigns the tasks.
    @Override
    public void subscribe(Supplier<List<String>> topics, Assignor unused) {
        // The member joins in the first poll, which is allowed to block on the cluster.
    }

    @Override
    public void subscribe(List<String> topics) {
        throw new IllegalStateException("a member of a streams group can read only the topics of its topology");
    }

    @Override
    public void subscribe(String expression) {
        subscribe(List.of());
    }

    @Override
    public boolean isSubscribed() {
        return !sender.isClosed();
    }

    @Override
    public List<String> topics() {
        return List.of();
    }

    @Override
    public void rejoin() {
        boolean requestsShutdown = tasks.requestsShutdown();
        change(() -> membership.startRound(requestsShutdown));
    }

    @Override
    public boolean isSettled() {
        return locked(membership::state) == State.IN;
    }

    @Override
    public int generation() {
        return locked(membership::epoch);
    }

    @Override
    public String memberId() {
        return memberId;
    }

    @Override
    public String instanceId() {
        return instanceId;
    }

    @Override
    public CommitIdentity identity() {
        return locked(membership::identity);
    }

    @Override
    public CommitIdentity renewed(CommitIdentity asked) {
        return locked(() -> membership.renewed(asked));
    }

    @Override
    public void commitRefused(short error, CommitIdentity sent) {
        if (error == Errors.STALE_MEMBER_EPOCH || error == Errors.UNKNOWN_MEMBER_ID) change(membership::hurry);
    }

    @Override
    public void polled() {
        sender.polled();
        switch (locked(membership::state)) {
            case OUT -> join();
            case EXPELLED -> drop();
            case IN -> obey();
            case JOINING -> { }
        }
        sender.beat();
    }

    private void join() {
        String rack = context.settings().get(ConsumerSettings.CLIENT_RACK);
        StreamsGroupHeartbeatRequest introduction = tasks.introduction().withGroupId(context.groupId())
                .withMemberId(memberId).withInstanceId(instanceId).withRackId(rack.isEmpty() ? null : rack)
                .withRebalanceTimeoutMs(pollMsMax);
        change(() -> membership.introduce(introduction));
        sender.start();
    }

    private void drop() {
        try {
            held.lose();
        } finally {
            change(membership::dropped);
        }
    }

    private void obey() {
        long nowMs = links.nowMs();
        Orders orders = nowMs < obeyAtMs ? null : locked(membership::orders);
        if (orders != null) {
            boolean isDone = tasks.obey(orders, held, () -> change(() -> membership.obeyed(orders)));
            if (!isDone) obeyAtMs = nowMs + context.backoffMs();
        }
        if (!locked(() -> membership.wantsOffsets(nowMs))) return;
        var sums = tasks.offsetSums();
        change(() -> membership.report(sums, nowMs));
    }

    private final class Answers implements HeartbeatSender.Member<StreamsGroupHeartbeatRequest> {
        @Override
        public void answered(Endpoint at, StreamsGroupHeartbeatRequest request, Response response, long sentMs) {
            var answer = (StreamsGroupHeartbeatResponse) response;
            short error = answer.errorCode();
            if (CoordinatorFinder.hasMoved(error)) coordinator.forget(at);
            // Hold the lock, so that no heartbeat is sent before the error has been handled.
            synchronized (membership) {
                if (!membership.answered(request, answer, links.nowMs())) return;
                if (error == Errors.NONE) note(membership.statuses(), sentMs, answer.heartbeatIntervalMs());
                else onError(request, error, answer.errorMessage());
            }
            context.inbox().nudge();
        }

        @Override
        public void refused(StreamsGroupHeartbeatRequest request, RuntimeException why) {
            if (request != null && why instanceof Refused refused) onError(request, refused.code(), refused.words());
            else sender.fail(why);
        }
    }

    private void onError(StreamsGroupHeartbeatRequest request, short error, String words) {
        if (Errors.retriable(error) || StreamsMembership.isExpulsion(request, error)) return;
        boolean joins = request.topology() != null;
        if (refusedSinceMs < 0) refusedSinceMs = links.nowMs();
        boolean mayPass = joins && links.nowMs() - refusedSinceMs < SETTLE_MS;
        if (error == Errors.UNSUPPORTED_VERSION && joins) {
            sender.fail(new NotTaken("the cluster does not offer streams groups"));
        } else if (error == Errors.GROUP_ID_NOT_FOUND) {
            if (!mayPass) {
                sender.fail(new NotTaken("the group has another type, which can change only when it is empty (" + words
                        + ")"));
            }
        } else if (error == Errors.UNRELEASED_INSTANCE_ID) {
            if (!hasLoggedWaiting) LOG.warn("A thread waits to join group {}: {}", context.groupId(), words);
            hasLoggedWaiting = true;
        } else if (error != Errors.INVALID_REQUEST || !mayPass) {
            sender.fail(new Refused(error, "group " + context.groupId(), words));
        }
    }

    /// Handles the statuses of a heartbeat response. A missing source topic is fatal only after two heartbeat
    /// intervals, because a new topic may not be in the coordinator's metadata yet.
    private void note(List<Status> statuses, long sentMs, int intervalMs) {
        refusedSinceMs = -1;
        statusSinceMs.keySet().retainAll(statuses.stream().map(Status::statusCode).toList());
        for (Status each : statuses) {
            long lastsMs = sentMs - statusSinceMs.computeIfAbsent(each.statusCode(), _ -> sentMs);
            if (each.statusCode() == StreamsMembership.INCORRECTLY_PARTITIONED_TOPICS) {
                sender.fail(new TopologyException(each.statusDetail()));
            } else if (each.statusCode() == StreamsMembership.MISSING_SOURCE_TOPICS && lastsMs >= 2L * intervalMs) {
                sender.fail(new MissingSourceTopicException(
                        each.statusDetail() + " Create them, and start the application again."));
            } else if (each.statusCode() != StreamsMembership.ASSIGNMENT_DELAYED && lastsMs >= SETTLE_MS
                    && !each.statusDetail().equals(logged.put(each.statusCode(), each.statusDetail()))) {
                LOG.warn("Group {} says: {}", context.groupId(), each.statusDetail());
            }
        }
    }

    /// Leaves the group permanently. Streams unsubscribes only when its tasks should be reassigned immediately.
    @Override
    public void unsubscribe(GroupMembershipOperation how, long deadlineMs) {
        leave(false, deadlineMs);
    }

    /// A static member must send a temporary leave, or its successor could not take over the instance id.
    @Override
    public void close() {
        if (instanceId != null) leave(true, links.nowMs() + LEAVE_TIMEOUT_MS);
        sender.close();
    }

    private void leave(boolean isBack, long deadlineMs) {
        StreamsGroupHeartbeatRequest leaveRequest = locked(() -> membership.leave(isBack));
        sender.close();
        sender.leave(leaveRequest, deadlineMs);
    }
}
