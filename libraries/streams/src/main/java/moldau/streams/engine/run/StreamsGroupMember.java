package moldau.streams.engine.run;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.function.Supplier;
import moldau.base.Endpoint;
import moldau.client.Assignor;
import moldau.client.Refused;
import moldau.client.Unreachable;
import moldau.client.config.ConsumerSettings;
import moldau.client.consumer.CloseOptions.GroupMembershipOperation;
import moldau.client.engine.ConsumerContext;
import moldau.client.engine.ConsumerObserver.Timed;
import moldau.client.engine.group.CommitIdentity;
import moldau.client.engine.group.CoordinatorFinder;
import moldau.client.engine.group.GroupMember;
import moldau.client.engine.group.HeldPartitions;
import moldau.client.net.Links;
import moldau.streams.engine.group.StreamsMembership;
import moldau.streams.engine.group.StreamsMembership.Orders;
import moldau.streams.engine.group.StreamsMembership.State;
import moldau.streams.errors.MissingSourceTopicException;
import moldau.streams.errors.TopologyException;
import moldau.wire.Errors;
import moldau.wire.message.StreamsGroupHeartbeatRequest;
import moldau.wire.message.StreamsGroupHeartbeatResponse;
import moldau.wire.message.StreamsGroupHeartbeatResponse.Status;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// A thread's consumer in a streams group (KIP-1071): does what [StreamsMembership] says.
///
/// Heartbeats go on while records are worked on, so the machine is only touched under its lock. Tasks change hands on
/// the thread, in a poll.
final class StreamsGroupMember implements GroupMember {
    private static final Logger LOG = LoggerFactory.getLogger(StreamsGroupMember.class);
    private static final int TICK_MS = 50;
    /// A group may refuse a member because of threads of the process before this one, which are being taken out just
    /// then. Also how long a status has to last to be worth a line in the log.
    private static final long SETTLE_MS = 3_000;
    private static final long FAREWELL_MS = 3_000;

    private final ConsumerContext context;
    private final Links links;
    private final CoordinatorFinder coordinator;
    private final HeldPartitions held;
    private final StreamsGroupTasks tasks;
    private final StreamsMembership membership;
    private final String memberId = UUID.randomUUID().toString();
    private final String instanceId;
    private final int pollMsMax;
    private volatile long lastPollMs;
    private volatile boolean isFinding;
    /// What the next poll throws. The member is silent until then.
    private volatile RuntimeException failure;
    private volatile boolean isClosed;
    private long obeyAtMs = Long.MIN_VALUE;
    // On the loop.
    private final Map<Byte, Long> statusSinceMs = new HashMap<>();
    private final Map<Byte, String> logged = new HashMap<>();
    private long refusedSinceMs = -1;
    private boolean hasSaidItWaits;

    /// This cluster or this group does not go by the streams protocol.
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

    /// The topology says what is read, and the broker who reads it.
    @Override
    public void subscribe(Supplier<List<String>> topics, Assignor unused) {
        // It joins with the first poll, which may wait for the cluster.
    }

    @Override
    public void subscribe(List<String> topics) {
        throw new IllegalStateException("a member of a streams group reads what its topology does");
    }

    @Override
    public void subscribe(String expression) {
        subscribe(List.of());
    }

    @Override
    public boolean isSubscribed() {
        return !isClosed;
    }

    @Override
    public List<String> topics() {
        return List.of();
    }

    @Override
    public void rejoin() {
        boolean asksForTheEnd = tasks.asksForTheEnd();
        change(() -> membership.startRound(asksForTheEnd));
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
        lastPollMs = links.nowMs();
        RuntimeException why = failure;
        if (why != null) {
            failure = null;
            throw why;
        }
        switch (locked(membership::state)) {
            case OUT -> join();
            case EXPELLED -> drop();
            case IN -> obey();
            case JOINING -> { }
        }
        beat();
    }

    private void join() {
        String rack = context.settings().get(ConsumerSettings.CLIENT_RACK);
        StreamsGroupHeartbeatRequest introduction = tasks.introduction().withGroupId(context.groupId())
                .withMemberId(memberId).withInstanceId(instanceId).withRackId(rack.isEmpty() ? null : rack)
                .withRebalanceTimeoutMs(pollMsMax);
        change(() -> membership.introduce(introduction));
        links.loop().insist(this::tick);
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

    /// On the loop.
    private void tick() {
        if (isClosed) return;
        links.loop().at(links.nowNanos() + TICK_MS * 1_000_000L, this::tick);
        Endpoint at = coordinator.known();
        // Nobody gains by the member's leaving while there is no coordinator to tell.
        if (at == null || links.nowMs() - lastPollMs <= pollMsMax) {
            if (isSettled()) beat();
            return;
        }
        StreamsGroupHeartbeatRequest farewell = locked(membership::expire);
        if (farewell == null) return;
        LOG.warn("A thread leaves group {}: it has not polled for {} ms. Raise max.poll.interval.ms, or lower"
                + " max.poll.records", context.groupId(), pollMsMax);
        links.ask(at, farewell);
    }

    /// Sends a heartbeat if one is due. On any thread.
    private void beat() {
        long nowMs = links.nowMs();
        if (isClosed || failure != null || nowMs < locked(membership::dueMs)) return;
        Endpoint at = coordinator.known();
        if (at == null) {
            find();
            return;
        }
        // Under the lock, so that it is not overtaken by the heartbeat that leaves.
        synchronized (membership) {
            StreamsGroupHeartbeatRequest request = membership.beat(nowMs);
            if (request == null) return;
            links.ask(at, request).whenComplete((answer, why) -> {
                if (why == null) heard(at, request, (StreamsGroupHeartbeatResponse) answer, nowMs);
                else unheard(at, request, why);
                context.inbox().nudge();
            });
        }
    }

    private void find() {
        if (isFinding) return;
        isFinding = true;
        coordinator.find().whenComplete((_, why) -> {
            isFinding = false;
            if (why == null) beat();
            else if (!CoordinatorFinder.passes(why)) failure = CoordinatorFinder.unchecked(why);
        });
    }

    private void unheard(Endpoint at, StreamsGroupHeartbeatRequest request, Throwable why) {
        if (why instanceof Unreachable) coordinator.forget(at);
        else if (why instanceof Refused refused) refused(request, refused.code(), refused.words());
        else failure = CoordinatorFinder.unchecked(why);
        change(() -> membership.failed(request, links.nowMs()));
    }

    private void heard(
            Endpoint at, StreamsGroupHeartbeatRequest request, StreamsGroupHeartbeatResponse answer, long sentMs) {
        long nowMs = links.nowMs();
        context.observer().took(Timed.HEARTBEAT, nowMs - sentMs);
        if (CoordinatorFinder.hasMoved(answer.errorCode())) coordinator.forget(at);
        // Under the lock, so that no heartbeat leaves between an error and what is made of it.
        synchronized (membership) {
            if (!membership.answered(request, answer, nowMs)) return;
            if (answer.errorCode() == Errors.NONE) note(membership.statuses(), sentMs, answer.heartbeatIntervalMs());
            else refused(request, answer.errorCode(), answer.errorMessage());
        }
    }

    private void refused(StreamsGroupHeartbeatRequest request, short error, String words) {
        if (Errors.retriable(error) || StreamsMembership.isExpulsion(request, error)) return;
        boolean joins = request.topology() != null;
        if (refusedSinceMs < 0) refusedSinceMs = links.nowMs();
        boolean mayPass = joins && links.nowMs() - refusedSinceMs < SETTLE_MS;
        if (error == Errors.UNSUPPORTED_VERSION && joins) {
            failure = new NotTaken("the cluster does not offer streams groups");
        } else if (error == Errors.GROUP_ID_NOT_FOUND) {
            if (!mayPass) failure = new NotTaken("the group is of another kind until it is empty (" + words + ")");
        } else if (error == Errors.UNRELEASED_INSTANCE_ID) {
            if (!hasSaidItWaits) LOG.warn("A thread waits to join group {}: {}", context.groupId(), words);
            hasSaidItWaits = true;
        } else if (error != Errors.INVALID_REQUEST || !mayPass) {
            failure = new Refused(error, "group " + context.groupId(), words);
        }
    }

    /// A missing topic may have been made a moment ago, and be unknown to the coordinator's broker.
    private void note(List<Status> statuses, long sentMs, int intervalMs) {
        refusedSinceMs = -1;
        statusSinceMs.keySet().retainAll(statuses.stream().map(Status::statusCode).toList());
        for (Status each : statuses) {
            long lastsMs = sentMs - statusSinceMs.computeIfAbsent(each.statusCode(), _ -> sentMs);
            if (each.statusCode() == StreamsMembership.INCORRECTLY_PARTITIONED_TOPICS) {
                failure = new TopologyException(each.statusDetail());
            } else if (each.statusCode() == StreamsMembership.MISSING_SOURCE_TOPICS && lastsMs >= 2L * intervalMs) {
                failure = new MissingSourceTopicException(
                        each.statusDetail() + " Create them, and start the application again.");
            } else if (each.statusCode() != StreamsMembership.ASSIGNMENT_DELAYED && lastsMs >= SETTLE_MS
                    && !each.statusDetail().equals(logged.put(each.statusCode(), each.statusDetail()))) {
                LOG.warn("Group {} says: {}", context.groupId(), each.statusDetail());
            }
        }
    }

    /// Streams closes a consumer in this way only when its tasks are to go to others at once.
    @Override
    public void unsubscribe(GroupMembershipOperation how, long deadlineMs) {
        leave(false, deadlineMs);
    }

    /// A static member has to say that it goes, or its successor could not take its place.
    @Override
    public void close() {
        if (instanceId != null) leave(true, links.nowMs() + FAREWELL_MS);
        isClosed = true;
    }

    private void leave(boolean isBack, long deadlineMs) {
        StreamsGroupHeartbeatRequest farewell = locked(() -> membership.leave(isBack));
        isClosed = true;
        if (farewell == null) return;
        try {
            links.await(links.ask(links.await(coordinator.find(), deadlineMs), farewell), deadlineMs);
        } catch (Unreachable | Refused _) {
            // It will be missed, which is the same, only later.
        }
    }
}
