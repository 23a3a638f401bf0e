package moldau.client.engine.group;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import moldau.base.Endpoint;
import moldau.base.fault.Malformed;
import moldau.base.settings.Settings;
import moldau.client.Refused;
import moldau.client.TopicPartition;
import moldau.client.Unreachable;
import moldau.client.config.ConnectionSettings;
import moldau.client.config.ConsumerSettings;
import moldau.client.consumer.CloseOptions.GroupMembershipOperation;
import moldau.client.engine.ConsumerContext;
import moldau.client.engine.ConsumerObserver.Timed;
import moldau.client.engine.group.ClassicMembership.State;
import moldau.client.engine.group.ClassicMembership.Step;
import moldau.client.net.ClientEvent;
import moldau.client.net.Links;
import moldau.wire.Errors;
import moldau.wire.message.HeartbeatRequest;
import moldau.wire.message.HeartbeatResponse;
import moldau.wire.message.JoinGroupRequest;
import moldau.wire.message.JoinGroupResponse;
import moldau.wire.message.LeaveGroupRequest;
import moldau.wire.message.Request;
import moldau.wire.message.Response;
import moldau.wire.message.SyncGroupRequest;
import moldau.wire.message.SyncGroupResponse;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// A consumer's part in its group: does what [ClassicMembership] says. Everything happens on the consumer's
/// thread but heartbeats, which go on while records are worked on; the machine is therefore only
/// touched under its lock.
public final class ClassicMember implements GroupMember {
    private static final Logger LOG = LoggerFactory.getLogger(ClassicMember.class);
    private static final String PROTOCOL_TYPE = "consumer";
    private static final long JOIN_GRACE_MS = 5_000;
    private static final long TICK_MS_MAX = 1_000;
    /// Unless the user sets it. A coordinator removes a killed member after two seconds, and the others learn of that
    /// from their next heartbeat, early enough to have its partitions within three.
    private static final int HEARTBEAT_MS = 750;

    private final ConsumerContext context;
    private final Links links;
    private final Settings settings;
    private final CoordinatorFinder finder;
    private final HeldPartitions held;
    private final ClassicMembership membership;
    private final String groupId;
    private final String instanceId;
    private final int heartbeatMs;
    private final List<Assignor> assignors = new ArrayList<>();
    /// Why the coordinator cannot be found, for the next poll to throw. Searches go on between polls, and a queue of
    /// their failures would fail poll after poll when the cause is long gone.
    private final AtomicReference<RuntimeException> searchFailure = new AtomicReference<>();
    /// Where the machine takes the coordinator to be.
    private volatile Endpoint coordinator;
    private volatile long lastPollMs;
    private volatile boolean subscribed;
    /// Whether what is read belongs to others. The next poll drops it, before it joins again.
    private volatile boolean hasLost;
    private volatile boolean closed;
    /// Who this member was when it was last given partitions. It goes by that until it has dropped what is lost, so
    /// that a transaction cannot commit its offsets as those of no member.
    private volatile CommitIdentity lastIn = CommitIdentity.NO_MEMBER;
    /// Counts the attempts to join, so that a late answer to one is not taken for that to the next.
    private int attempt;
    private Supplier<List<String>> wanted = List::of;
    private List<String> topics = List.of();
    /// False if a supplier names the topics at each join, so that they are not known before.
    private boolean hasFixedTopics;
    private boolean ticking;
    /// Null unless this member leads.
    private ClassicLeader leader;
    /// The answer to the last join if that was asked without a member id, until a poll has taken it.
    private CompletableFuture<Response> firstJoin;
    /// The answer to the last join, which may be here long before a poll takes it.
    private volatile CompletableFuture<Response> lastJoin = CompletableFuture.completedFuture(null);
    private boolean commitsWhileJoining;
    private JoinGroupResponse joined;
    /// The topics that were wanted then; the program may have changed its mind since.
    private List<String> joinedFor;
    private long rebalanceBegunMs;

    /// @param given what `partition.assignment.strategy` would name; empty to go by that
    public ClassicMember(
            ConsumerContext context, CoordinatorFinder finder, HeldPartitions held, List<Assignor> given) {
        this.context = context;
        this.links = context.links();
        this.settings = context.settings();
        this.finder = finder;
        this.held = held;
        this.groupId = context.groupId();
        this.instanceId = settings.find(ConsumerSettings.GROUP_INSTANCE_ID).orElse(null);
        assignors.addAll(given);
        if (given.isEmpty()) {
            for (String each : settings.get(ConsumerSettings.PARTITION_ASSIGNMENT_STRATEGY)) {
                Assignor assignor = Assignor.named(each);
                if (assignor != null && !assignors.contains(assignor)) assignors.add(assignor);
            }
        }
        this.heartbeatMs = settings.isGiven(ConsumerSettings.HEARTBEAT_INTERVAL_MS)
                ? settings.get(ConsumerSettings.HEARTBEAT_INTERVAL_MS) : HEARTBEAT_MS;
        this.membership = new ClassicMembership(
                heartbeatMs, settings.get(ConsumerSettings.MAX_POLL_INTERVAL_MS), context.backoffMs());
    }

    /// Has commits sent in the old generation for as long as the group waits for members to join. Coordinators take
    /// them, but the generation may end at any moment, so Kafka's consumer refuses them itself.
    public ClassicMember committingWhileJoining() {
        commitsWhileJoining = true;
        return this;
    }

    private <A> A locked(Supplier<A> step) {
        synchronized (membership) {
            return step.get();
        }
    }

    /// Has the machine decide. A loss is noted under the same lock, so that no poll joins with what is lost.
    private Step decide(Supplier<Step> event) {
        synchronized (membership) {
            Step step = event.get();
            if (step == Step.Plain.LOSE) hasLost = true;
            return step;
        }
    }

    @Override
    public void subscribe(Supplier<List<String>> topics, Assignor only) {
        assignors.clear();
        assignors.add(only);
        wanted = topics;
        hasFixedTopics = false;
        subscribed = true;
        rejoin();
    }

    @Override
    public void subscribe(List<String> topics) {
        if (assignors.isEmpty()) {
            throw new IllegalArgumentException("partition.assignment.strategy "
                    + settings.get(ConsumerSettings.PARTITION_ASSIGNMENT_STRATEGY)
                    + ": this client has range, roundrobin, sticky and cooperative-sticky");
        }
        List<String> now = List.copyOf(topics);
        if (!Set.copyOf(now).equals(Set.copyOf(this.topics))) rejoin();
        this.topics = now;
        wanted = () -> now;
        hasFixedTopics = true;
        subscribed = true;
    }

    /// The topics wanted when the group was joined last, or those that will be.
    @Override
    public List<String> topics() {
        return topics;
    }

    @Override
    public void subscribe(String expression) {
        throw new IllegalArgumentException("subscribing with a SubscriptionPattern needs group.protocol=consumer");
    }

    @Override
    public boolean isSubscribed() {
        return subscribed;
    }

    private boolean isCooperative() {
        for (Assignor each : assignors) if (!each.isCooperative()) return false;
        return true;
    }

    @Override
    public void rejoin() {
        synchronized (membership) {
            membership.rejoin();
        }
    }

    @Override
    public boolean isSettled() {
        return locked(membership::state) == State.IN;
    }

    @Override
    public int generation() {
        return (hasLost ? lastIn : current()).generation();
    }

    @Override
    public String memberId() {
        return (hasLost ? lastIn : current()).memberId();
    }

    private CommitIdentity current() {
        return locked(() ->
                new CommitIdentity(Errors.NONE, membership.generation(), membership.memberId(), instanceId, 0));
    }

    @Override
    public String instanceId() {
        return instanceId;
    }

    @Override
    public CommitIdentity identity() {
        if (!subscribed) return CommitIdentity.NO_MEMBER;
        synchronized (membership) {
            if (hasLost || membership.generation() < 0) return CommitIdentity.OUT;
            return switch (membership.state()) {
                case JOINING -> commitsWhileJoining && !lastJoin.isDone() ? current() : CommitIdentity.JOINING;
                case SYNCING -> CommitIdentity.JOINING;
                case OUT, IN -> current();
            };
        }
    }

    /// A commit belongs to the generation in which it was asked for.
    @Override
    public CommitIdentity renewed(CommitIdentity asked) {
        return asked;
    }

    @Override
    public void commitRefused(short error, CommitIdentity sent) {
        boolean isOfMembership = error == Errors.REBALANCE_IN_PROGRESS || error == Errors.ILLEGAL_GENERATION
                || error == Errors.UNKNOWN_MEMBER_ID;
        if (isOfMembership) decide(() -> membership.told(error, sent.generation(), links.nowMs()));
    }

    @Override
    public void polled() {
        lastPollMs = links.nowMs();
        RuntimeException unfound = searchFailure.getAndSet(null);
        if (!subscribed) return;
        if (unfound != null) throw unfound;
        if (hasLost) drop();
        // The member stays in its generation while the listener runs: heartbeats go on, and commits are taken.
        boolean isToJoin = locked(() -> membership.isToJoin(links.nowMs()));
        if (isToJoin) giveUpForJoin();
        if (isToJoin && generation() >= 0 && held.awaitsCommits()) return;
        Step step = decide(() -> membership.polled(links.nowMs(), isToJoin && subscribed && !hasLost));
        if (step == Step.Plain.JOIN) rebalanceBegunMs = links.nowMs();
        take(step);
        ClassicLeader leading = leader;
        if (leading == null) return;
        leading.watch(wanted, () -> {
            if (leader == leading) rejoin();
        });
    }

    /// A cooperative member that joined with partitions of former topics would need a second rebalance to release them.
    private void giveUpForJoin() {
        if (!isCooperative()) held.giveUp();
        else if (hasFixedTopics) held.keepOnly(topics);
    }

    private void drop() {
        try {
            held.lose();
        } finally {
            hasLost = false;
        }
    }

    private void take(Step step) {
        switch (step) {
            case Step.Plain plain -> take(plain);
            case Step.Fail fail -> throw new Refused(fail.code(), "group " + groupId, null);
        }
    }

    private void take(Step.Plain step) {
        switch (step) {
            case NOTHING -> { }
            case FIND_COORDINATOR -> find();
            case JOIN -> orAbandon(this::join);
            case SYNC -> sync();
            case TAKE, LEAVE -> throw new AssertionError(step + " is done where it is decided");
            case HEARTBEAT -> beat();
            case LOSE -> context.inbox().nudge();
        }
    }

    /// Runs a step of joining that calls the program. Whatever that throws, a later poll joins anew.
    private void orAbandon(Runnable step) {
        try {
            step.run();
        } catch (Throwable e) {
            synchronized (membership) {
                membership.abandon(links.nowMs());
            }
            throw e;
        }
    }

    private void find() {
        finder.find().whenComplete((found, why) -> {
            if (found != null) coordinator = found;
            synchronized (membership) {
                membership.coordinatorFound(found != null, links.nowMs());
            }
            if (why == null) searchFailure.set(null);
            else if (!CoordinatorFinder.passes(why)) searchFailure.set(CoordinatorFinder.unchecked(why));
            context.inbox().nudge();
        });
    }

    private void throwInPoll(RuntimeException why) {
        context.inbox().addForPoll(() -> {
            if (subscribed) throw why;
        });
    }

    /// Asks the coordinator, and notes if it is silent or has moved.
    private CompletableFuture<Response> ask(Request request, long timeoutMs, Timed timed) {
        Endpoint at = coordinator;
        long sentMs = links.nowMs();
        CompletableFuture<Response> noted = links.failure().future();
        links.ask(finder.role(at), request, Short.MAX_VALUE, timeoutMs, _ -> true).whenComplete((answer, why) -> {
            if (why != null || CoordinatorFinder.hasMoved(error(answer))) finder.forget(at);
            if (why != null) {
                noted.completeExceptionally(why);
                return;
            }
            context.observer().took(timed, links.nowMs() - sentMs);
            noted.complete(answer);
        });
        return noted;
    }

    private static short error(Response answer) {
        return switch (answer) {
            case JoinGroupResponse join -> join.errorCode();
            case SyncGroupResponse sync -> sync.errorCode();
            default -> ((HeartbeatResponse) answer).errorCode();
        };
    }

    /// Asks what the coordinator may hold back until all members have come, and goes on in a later poll.
    private CompletableFuture<Response> askToJoin(
            Request request, Timed timed, java.util.function.Consumer<Response> next) {
        long timeoutMs = Math.max(settings.get(ConsumerSettings.MAX_POLL_INTERVAL_MS) + JOIN_GRACE_MS,
                settings.get(ConnectionSettings.REQUEST_TIMEOUT_MS));
        int asked = attempt;
        CompletableFuture<Response> answered = ask(request, timeoutMs, timed);
        answered.whenComplete((answer, why) -> context.inbox().addForPoll(() -> {
            if (asked != attempt) return;
            firstJoin = null;
            short error = why == null ? error(answer) : Errors.NETWORK_EXCEPTION;
            if (error != Errors.NONE && error != Errors.MEMBER_ID_REQUIRED) context.observer().rebalanceFailed();
            if (why == null) {
                next.accept(answer);
                return;
            }
            synchronized (membership) {
                membership.coordinatorLost();
            }
            if (!(why instanceof Unreachable)) throw CoordinatorFinder.unchecked(why);
        }));
        return answered;
    }

    private void join() {
        attempt++;
        leader = null;
        List<String> said = wanted.get();
        topics = said;
        List<TopicPartition> owned = List.copyOf(held.owned());
        var protocols = new ArrayList<JoinGroupRequest.Protocol>();
        for (Assignor each : assignors) {
            protocols.add(new JoinGroupRequest.Protocol(each.label(), GroupBytes.subscription(new Assignor.Member(
                    "", null, said, owned, generation(), each.userData(Set.copyOf(said)),
                    settings.get(ConsumerSettings.CLIENT_RACK)))));
        }
        var request = JoinGroupRequest.DEFAULT.withGroupId(groupId)
                .withSessionTimeoutMs(settings.get(ConsumerSettings.SESSION_TIMEOUT_MS))
                .withRebalanceTimeoutMs(settings.get(ConsumerSettings.MAX_POLL_INTERVAL_MS))
                .withMemberId(current().memberId()).withGroupInstanceId(instanceId)
                .withProtocolType(PROTOCOL_TYPE).withProtocols(protocols);
        if ((joined == null || joined.errorCode() == Errors.NONE) && !lastJoin.isCompletedExceptionally()) {
            context.log().tell(ClientEvent.MEMBERSHIP_CHANGED, "Joining group " + groupId + " for the topics " + said);
        }
        var answered = askToJoin(request, Timed.JOIN, answer -> joined((JoinGroupResponse) answer, said));
        lastJoin = answered;
        firstJoin = request.memberId().isEmpty() ? answered : null;
    }

    private void joined(JoinGroupResponse answer, List<String> said) {
        joined = answer;
        joinedFor = said;
        take(decide(() ->
                membership.joined(answer.errorCode(), answer.memberId(), answer.generationId(), links.nowMs())));
    }

    private void sync() {
        if (!joined.leader().equals(joined.memberId())) {
            sync(List.of());
            return;
        }
        var leading = new ClassicLeader(context, joined.members());
        leader = leading;
        leading.learn().whenComplete((_, _) -> context.inbox().addForPoll(() -> {
            if (leader != leading) return;
            orAbandon(() -> sync(joined.skipAssignment() ? leading.keep() : leading.shareOut(chosen())));
        }));
    }

    private Assignor chosen() {
        for (Assignor each : assignors) if (each.label().equals(joined.protocolName())) return each;
        throw new Refused(Errors.INCONSISTENT_GROUP_PROTOCOL, "group " + groupId,
                "the coordinator chose " + joined.protocolName() + ", which was not offered");
    }

    private void sync(List<SyncGroupRequest.Assignment> rows) {
        var request = SyncGroupRequest.DEFAULT.withGroupId(groupId)
                .withGenerationId(joined.generationId()).withMemberId(joined.memberId())
                .withGroupInstanceId(instanceId).withProtocolType(PROTOCOL_TYPE)
                .withProtocolName(joined.protocolName()).withAssignments(rows);
        askToJoin(request, Timed.SYNC, answer -> synced((SyncGroupResponse) answer));
    }

    private void synced(SyncGroupResponse answer) {
        Step step = decide(() -> membership.synced(answer.errorCode(), links.nowMs()));
        if (step != Step.Plain.TAKE) {
            take(step);
            return;
        }
        boolean isBack = instanceId != null && !lastIn.memberId().equals(current().memberId());
        lastIn = current();
        context.log().tell(ClientEvent.MEMBERSHIP_CHANGED, "Joined group " + groupId + " as " + lastIn.memberId()
                + " in generation " + lastIn.generation());
        context.observer().took(Timed.REBALANCE, links.nowMs() - rebalanceBegunMs);
        if (!ticking) links.loop().insist(this::tick);
        ticking = true;
        var partitions = new HashSet<TopicPartition>();
        orAbandon(() -> {
            Assignor.Share share = share(answer);
            chosen().assigned(share, generation());
            partitions.addAll(share.partitions());
        });
        // A static member that restarts gets its former partitions without a rebalance, even if its topics differ.
        boolean hasFormerTopics = isBack && hasFixedTopics
                && partitions.removeIf(each -> !joinedFor.contains(each.topic()));
        // Whoever is to have what this member gives up gets it when the group shares out again.
        boolean givesUp = hasFormerTopics || !partitions.containsAll(held.owned());
        held.take(partitions, () -> {
            if (givesUp || !Set.copyOf(topics).equals(Set.copyOf(joinedFor))) rejoin();
        });
    }

    private Assignor.Share share(SyncGroupResponse answer) {
        try {
            return GroupBytes.assignment(answer.assignment());
        } catch (Malformed e) {
            throw new Refused(Errors.INCONSISTENT_GROUP_PROTOCOL, "group " + groupId,
                    "the leader's assignment cannot be read: " + e.getMessage());
        }
    }

    /// On the loop.
    private void tick() {
        if (closed) return;
        long nowMs = links.nowMs();
        Step step;
        long nextMs;
        synchronized (membership) {
            step = membership.ticked(nowMs, lastPollMs);
            if (step == Step.Plain.LEAVE) expire();
            nextMs = membership.beatAtMs() > nowMs ? membership.beatAtMs() - nowMs
                    : Math.min(heartbeatMs, TICK_MS_MAX / 10);
        }
        links.loop().at(links.nanosIn(Math.min(nextMs, TICK_MS_MAX)), this::tick);
        if (step != Step.Plain.LEAVE) take(step);
    }

    /// A static member says nothing, and keeps its place until its session ends (KIP-345).
    private void expire() {
        LOG.warn("The consumer leaves group {}: it was not polled for {} ms. Raise max.poll.interval.ms, or lower"
                + " max.poll.records", groupId, settings.get(ConsumerSettings.MAX_POLL_INTERVAL_MS));
        if (instanceId == null) {
            links.ask(coordinator, farewell(membership.memberId(), "did not poll within max.poll.interval.ms"));
        }
        membership.left();
        hasLost = true;
    }

    private LeaveGroupRequest farewell(String memberId, String reason) {
        return LeaveGroupRequest.DEFAULT.withGroupId(groupId)
                .withMembers(List.of(new LeaveGroupRequest.Member(memberId, instanceId, reason)));
    }

    private void beat() {
        CommitIdentity who = current();
        // A user who has set the session timeout wants the group to wait that long.
        var request = new HeartbeatRequest(groupId, who.generation(), who.memberId(), instanceId,
                settings.isGiven(ConsumerSettings.SESSION_TIMEOUT_MS));
        long timeoutMs = Math.min(settings.get(ConnectionSettings.REQUEST_TIMEOUT_MS),
                settings.get(ConsumerSettings.SESSION_TIMEOUT_MS));
        ask(request, timeoutMs, Timed.HEARTBEAT).whenComplete((answer, why) -> {
            Step step = decide(() -> {
                if (why == null) return membership.beaten(error(answer), request.generationId(), links.nowMs());
                membership.coordinatorLost();
                return Step.Plain.NOTHING;
            });
            if (step instanceof Step.Fail fail) throwInPoll(new Refused(fail.code(), "group " + groupId, null));
            else if (why != null || error(answer) != Errors.NONE) context.inbox().nudge();
        });
    }

    /// Unless it is told to leave, a static member keeps its place until its session ends (KIP-345).
    @Override
    public void unsubscribe(GroupMembershipOperation how, long deadlineMs) {
        boolean leaves = how == GroupMembershipOperation.LEAVE_GROUP
                || how == GroupMembershipOperation.DEFAULT && instanceId == null;
        String memberId;
        synchronized (membership) {
            memberId = membership.memberId();
            membership.left();
        }
        CompletableFuture<Response> unread = firstJoin;
        firstJoin = null;
        subscribed = false;
        hasLost = false;
        attempt++;
        leader = null;
        topics = List.of();
        if (!leaves) return;
        try {
            // A coordinator holds up the whole group, for a session, for one to whom it has given an id.
            if (unread != null && instanceId == null) {
                memberId = ((JoinGroupResponse) links.await(unread, deadlineMs)).memberId();
            }
            if (memberId.isEmpty()) return;
            context.log().tell(ClientEvent.MEMBERSHIP_CHANGED, "Leaving group " + groupId);
            finder.tell(farewell(memberId, "unsubscribed"), deadlineMs);
        } catch (Unreachable | Refused e) {
            // It will be missed, which is the same, only later.
        }
    }

    @Override
    public void close() {
        closed = true;
    }
}
