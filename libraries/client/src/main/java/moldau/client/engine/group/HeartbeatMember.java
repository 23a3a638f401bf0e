package moldau.client.engine.group;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import moldau.base.Endpoint;
import moldau.base.Random;
import moldau.base.settings.Settings;
import moldau.client.Refused;
import moldau.client.TopicPartition;
import moldau.client.config.ConsumerSettings;
import moldau.client.consumer.CloseOptions.GroupMembershipOperation;
import moldau.client.engine.ConsumerContext;
import moldau.client.engine.ConsumerObserver.Timed;
import moldau.client.engine.group.HeartbeatMembership.State;
import moldau.client.net.ClientEvent;
import moldau.client.net.Links;
import moldau.wire.Errors;
import moldau.wire.Uuid;
import moldau.wire.message.ConsumerGroupHeartbeatRequest;
import moldau.wire.message.ConsumerGroupHeartbeatResponse;
import moldau.wire.message.ConsumerGroupHeartbeatResponse.Assignment;
import moldau.wire.message.Response;

/// A member of a consumer group (KIP-848), which carries out the decisions of [HeartbeatMembership]. It revokes and
/// adds partitions as the broker assigns them, and acknowledges that in the next heartbeat.
///
/// Heartbeats continue between polls, so the state machine is used only under its lock. The assignment changes only on
/// the consumer's thread, in a poll.
public final class HeartbeatMember implements GroupMember {
    private static final int TICK_MS = 100;

    private final ConsumerContext context;
    private final Links links;
    private final CoordinatorFinder coordinator;
    private final HeldPartitions held;
    private final HeartbeatMembership membership;
    private final String instanceId;
    private final String memberId;
    private final HeartbeatSender<ConsumerGroupHeartbeatRequest> sender;
    /// The target assignment that is not fully applied yet, or null if there is none.
    private Assignment target;
    private long targetMs;
    /// How often the names of the target's topics were asked for, and when that is done again.
    private int nameLookups;
    private long nextNameLookupMs;

    public HeartbeatMember(ConsumerContext context, CoordinatorFinder coordinator, HeldPartitions held) {
        Settings settings = context.settings();
        this.context = context;
        this.links = context.links();
        this.coordinator = coordinator;
        this.held = held;
        this.instanceId = settings.find(ConsumerSettings.GROUP_INSTANCE_ID).orElse(null);
        this.memberId = Uuid.random(bits(links.random()), bits(links.random())).toString();
        int pollMsMax = settings.get(ConsumerSettings.MAX_POLL_INTERVAL_MS);
        String rack = settings.get(ConsumerSettings.CLIENT_RACK);
        this.membership = new HeartbeatMembership(ConsumerGroupHeartbeatRequest.DEFAULT
                .withGroupId(context.groupId()).withMemberId(memberId).withInstanceId(instanceId)
                .withRackId(rack.isEmpty() ? null : rack).withRebalanceTimeoutMs(pollMsMax)
                .withServerAssignor(settings.find(ConsumerSettings.GROUP_REMOTE_ASSIGNOR).orElse(null)),
                context.backoffMs());
        this.sender = new HeartbeatSender<>(context, coordinator, membership, new Answers(), TICK_MS);
    }

    private static long bits(Random random) {
        return (long) random.below(Integer.MAX_VALUE) << 33 ^ (long) random.below(Integer.MAX_VALUE) << 16
                ^ random.below(Integer.MAX_VALUE);
    }

    private <A> A locked(Supplier<A> step) {
        synchronized (membership) {
            return step.get();
        }
    }

    @Override
    public void subscribe(List<String> topics) {
        subscribe(topics, "");
    }

    @Override
    public void subscribe(Supplier<List<String>> topics, Assignor only) {
        throw new IllegalArgumentException(
                "with group.protocol=consumer the broker assigns the partitions, not the client");
    }

    @Override
    public void subscribe(String expression) {
        subscribe(List.of(), expression);
    }

    private void subscribe(List<String> topics, String expression) {
        synchronized (membership) {
            membership.subscribe(topics, expression);
        }
    }

    @Override
    public boolean isSubscribed() {
        return locked(membership::state) != State.UNSUBSCRIBED;
    }

    @Override
    public List<String> topics() {
        return locked(membership::topics);
    }

    /// Only brings the next heartbeat forward, because in this protocol the broker decides when to rebalance.
    @Override
    public void rejoin() {
        synchronized (membership) {
            membership.hurry(links.nowMs());
        }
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
        return isSubscribed() ? memberId : "";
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
        boolean isBehind = error == Errors.STALE_MEMBER_EPOCH || error == Errors.UNKNOWN_MEMBER_ID;
        if (!isBehind || !sent.equals(identity())) return;
        rejoin();
        sender.beat();
    }

    @Override
    public void polled() {
        sender.polled();
        State state = locked(membership::state);
        if (state == State.UNSUBSCRIBED) return;
        if (state == State.EXPELLED) drop();
        if (target != null) approach();
        sender.beat();
        sender.start();
    }

    private void drop() {
        try {
            held.lose();
        } finally {
            synchronized (membership) {
                membership.dropped();
            }
        }
    }

    private void fail(RuntimeException why) {
        if (!isSubscribed()) return;
        sender.fail(why instanceof Refused refused && refused.code() == Errors.UNSUPPORTED_VERSION
                ? new Refused(refused.code(), "group " + context.groupId(), "the cluster does not offer"
                        + " group.protocol=consumer; set group.protocol=classic (" + refused.words() + ")") : why);
    }

    private final class Answers implements HeartbeatSender.Member<ConsumerGroupHeartbeatRequest> {
        @Override
        public void answered(Endpoint at, ConsumerGroupHeartbeatRequest request, Response response, long sentMs) {
            var answer = (ConsumerGroupHeartbeatResponse) response;
            long nowMs = links.nowMs();
            if (CoordinatorFinder.hasMoved(answer.errorCode())) coordinator.forget(at);
            if (request.memberEpoch() == 0 && answer.errorCode() == Errors.NONE) {
                context.log().tell(ClientEvent.MEMBERSHIP_CHANGED,
                        "Joined group " + context.groupId() + " as " + memberId + " in epoch " + answer.memberEpoch());
            }
            switch (locked(() -> membership.answered(request, answer, nowMs))) {
                case NOTHING -> { }
                case TAKE -> context.inbox().addForPoll(() -> aim(answer.assignment(), nowMs));
                case LOSE -> context.inbox().nudge();
                case FAIL -> {
                    context.observer().rebalanceFailed();
                    fail(new Refused(answer.errorCode(), "group " + context.groupId(), answer.errorMessage()));
                }
            }
        }

        @Override
        public void refused(ConsumerGroupHeartbeatRequest request, RuntimeException why) {
            fail(why);
        }
    }

    private void aim(Assignment assignment, long heardMs) {
        target = assignment;
        targetMs = heardMs;
        nameLookups = 0;
        nextNameLookupMs = heardMs;
    }

    /// Applies the target assignment, which names topics by id. A topic whose name the first metadata request does not
    /// resolve is retried, without delaying the others.
    private void approach() {
        Assignment aimed = target;
        if (!locked(() -> membership.isTarget(aimed))) {
            target = null;
            return;
        }
        if (links.nowMs() < nextNameLookupMs) return;
        List<Uuid> unknown = aimed.topicPartitions().stream().map(each -> each.topicId())
                .filter(id -> context.leaders().nameOf(id) == null).toList();
        if (unknown.isEmpty()) {
            target = null;
            take(aimed);
            return;
        }
        nextNameLookupMs = Long.MAX_VALUE;
        context.leaders().learn(unknown).whenComplete((_, _) -> context.inbox().addForPoll(() -> {
            if (target != aimed || !locked(() -> membership.isTarget(aimed))) return;
            boolean areAllKnown = unknown.stream().allMatch(id -> context.leaders().nameOf(id) != null);
            nextNameLookupMs =
                    links.nowMs() + (areAllKnown ? 0 : links.patience().retry().ms(++nameLookups, links.random()));
            if (!areAllKnown && nameLookups == 1) take(aimed);
        }));
    }

    private void take(Assignment assignment) {
        var partitions = new ArrayList<TopicPartition>();
        var ids = new ArrayList<ConsumerGroupHeartbeatRequest.TopicPartitions>();
        for (var topic : assignment.topicPartitions()) {
            String name = context.leaders().nameOf(topic.topicId());
            if (name == null) continue;
            for (int each : topic.partitions()) partitions.add(new TopicPartition(name, each));
            ids.add(new ConsumerGroupHeartbeatRequest.TopicPartitions(topic.topicId(), topic.partitions()));
        }
        long begunMs = targetMs;
        held.take(partitions, () -> {
            context.observer().took(Timed.REBALANCE, links.nowMs() - begunMs);
            synchronized (membership) {
                membership.owns(ids);
            }
        });
    }

    @Override
    public void unsubscribe(GroupMembershipOperation how, long deadlineMs) {
        boolean isBack = instanceId != null && how != GroupMembershipOperation.LEAVE_GROUP;
        ConsumerGroupHeartbeatRequest farewell = locked(() -> membership.unsubscribe(isBack));
        sender.leave(how == GroupMembershipOperation.REMAIN_IN_GROUP && !isBack ? null : farewell, deadlineMs);
    }

    @Override
    public void close() {
        sender.close();
    }
}
