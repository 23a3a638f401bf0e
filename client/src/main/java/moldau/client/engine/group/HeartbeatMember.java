package moldau.client.engine.group;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.LinkedBlockingQueue;
import moldau.base.Endpoint;
import moldau.base.Random;
import moldau.base.settings.Settings;
import moldau.client.Assignor;
import moldau.client.Refused;
import moldau.client.TopicPartition;
import moldau.client.Unreachable;
import moldau.client.config.ConnectionSettings;
import moldau.client.config.ConsumerSettings;
import moldau.client.net.Leaders;
import moldau.client.net.Links;
import moldau.wire.Errors;
import moldau.wire.Uuid;
import moldau.wire.message.ConsumerGroupHeartbeatRequest;
import moldau.wire.message.ConsumerGroupHeartbeatResponse;
import moldau.wire.message.FindCoordinatorRequest;
import moldau.wire.message.FindCoordinatorResponse;

/// A place in a group that its broker shares out (KIP-848). One request does all: it says what the member wants and
/// has, and is answered with what it is to have. The member gives up what it is not to have, says so with the next
/// heartbeat, and reads what is new.
///
/// Heartbeats go on while records are worked on, so what they say is kept under the lock; all else happens on the
/// consumer's thread.
public final class HeartbeatMember implements GroupMember {
    private static final int JOINS = 0;
    private static final int LEAVES = -1;
    private static final int IS_AWAY = -2;
    private static final long LEAVE_MS_MAX = 3_000;
    private static final int TICK_MS = 100;

    private final Links links;
    private final Leaders leaders;
    private final LinkedBlockingQueue<Runnable> inbox;
    private final Settings settings;
    private final ClassicMember.Parts parts;
    private final String groupId;
    private final String instanceId;
    private final String memberId;
    private final long backoffMs;
    private volatile Endpoint coordinator;
    private volatile long lastPollMs;
    private volatile boolean closed;
    private boolean isFinding;
    private long findAgainMs;
    private boolean isTicking;
    private List<String> given = List.of();
    private long topicsAskedMs;

    private final Object lock = new Object();
    private boolean subscribed;
    private List<String> topics = List.of();
    private String expression = "";
    private int epoch = JOINS;
    private List<ConsumerGroupHeartbeatRequest.TopicPartitions> owned = List.of();
    private boolean isBeating;
    private long beatAtMs;

    public HeartbeatMember(Links links, Leaders leaders, LinkedBlockingQueue<Runnable> inbox, Settings settings,
            ClassicMember.Parts parts) {
        this.links = links;
        this.leaders = leaders;
        this.inbox = inbox;
        this.settings = settings;
        this.parts = parts;
        this.groupId = settings.find(ConsumerSettings.GROUP_ID).orElse("");
        this.instanceId = settings.find(ConsumerSettings.GROUP_INSTANCE_ID).orElse(null);
        this.memberId = Uuid.random(bits(links.random()), bits(links.random())).toString();
        this.backoffMs = settings.get(ConnectionSettings.RETRY_BACKOFF_MS);
    }

    private static long bits(Random random) {
        return (long) random.below(Integer.MAX_VALUE) << 33 ^ (long) random.below(Integer.MAX_VALUE) << 16
                ^ random.below(Integer.MAX_VALUE);
    }

    @Override
    public String groupId() {
        return groupId;
    }

    @Override
    public void subscribe(List<String> topics) {
        given = topics;
        topicsAskedMs = links.nowMs();
        subscribe(parts.topics(topics), "");
    }

    @Override
    public void subscribe(List<String> topics, Assignor only) {
        throw new IllegalArgumentException("with group.protocol=consumer the broker shares out, not the program");
    }

    @Override
    public void subscribe(String expression) {
        given = List.of();
        subscribe(List.of(), expression);
    }

    private void subscribe(List<String> topics, String expression) {
        lastPollMs = links.nowMs();
        synchronized (lock) {
            this.topics = List.copyOf(topics);
            this.expression = expression;
            subscribed = true;
            beatAtMs = links.nowMs();
        }
        if (isTicking) return;
        isTicking = true;
        links.loop().insist(this::tick);
    }

    @Override
    public boolean isSubscribed() {
        synchronized (lock) {
            return subscribed;
        }
    }

    @Override
    public List<String> topics() {
        synchronized (lock) {
            return topics;
        }
    }

    /// The broker alone decides when.
    @Override
    public void rejoin() {
        beatSoon(0);
    }

    private void beatSoon(long inMs) {
        synchronized (lock) {
            beatAtMs = links.nowMs() + inMs;
        }
    }

    @Override
    public boolean isSettled() {
        return generation() > 0;
    }

    @Override
    public int generation() {
        synchronized (lock) {
            return epoch > JOINS ? epoch : -1;
        }
    }

    @Override
    public String memberId() {
        return generation() < 0 ? "" : memberId;
    }

    @Override
    public String instanceId() {
        return instanceId;
    }

    @Override
    public Endpoint coordinator() {
        return coordinator;
    }

    @Override
    public boolean knowsCoordinator() {
        return coordinator != null;
    }

    @Override
    public void polled() {
        long nowMs = links.nowMs();
        lastPollMs = nowMs;
        if (coordinator == null) find(nowMs);
        else beat(nowMs);
        lookForTopics(nowMs);
    }

    private void find(long nowMs) {
        if (isFinding || nowMs < findAgainMs) return;
        isFinding = true;
        var request = FindCoordinatorRequest.DEFAULT.withCoordinatorKeys(List.of(groupId));
        links.askSomebody(request, leaders.endpoints()).whenComplete((answer, failure) ->
                inbox.add(() -> found((FindCoordinatorResponse) answer, failure)));
    }

    private void found(FindCoordinatorResponse answer, Throwable failure) {
        isFinding = false;
        findAgainMs = links.nowMs() + backoffMs;
        if (failure != null || answer.coordinators().isEmpty()) return;
        var row = answer.coordinators().getFirst();
        if (row.errorCode() == Errors.NONE) {
            coordinator = new Endpoint(row.host(), row.port());
            beat(links.nowMs());
        } else if (!Errors.retriable(row.errorCode())) {
            throw new Refused(row.errorCode(), "group " + groupId, row.errorMessage());
        }
    }

    /// Topics that match a pattern of the program come and go.
    private void lookForTopics(long nowMs) {
        if (!given.isEmpty() || !expression.isEmpty() || !isSubscribed()) return;
        boolean isNone = topics().isEmpty();
        long everyMs = settings.get(
                isNone ? ConnectionSettings.RETRY_BACKOFF_MAX_MS : ConnectionSettings.METADATA_MAX_AGE_MS);
        if (nowMs - topicsAskedMs < everyMs) return;
        topicsAskedMs = nowMs;
        List<String> now = List.copyOf(parts.topics(given));
        synchronized (lock) {
            if (now.equals(topics)) return;
            topics = now;
            beatAtMs = nowMs;
        }
    }

    /// On the loop.
    private void tick() {
        if (closed) return;
        links.loop().at(links.nowNanos() + TICK_MS * 1_000_000L, this::tick);
        long nowMs = links.nowMs();
        if (nowMs - lastPollMs <= settings.get(ConsumerSettings.MAX_POLL_INTERVAL_MS)) {
            if (generation() > 0) beat(nowMs);
            return;
        }
        if (generation() < 0 || coordinator == null) return;
        links.ask(coordinator, request(LEAVES));
        out();
    }

    /// No member any more; the next poll joins anew.
    private void out() {
        synchronized (lock) {
            epoch = JOINS;
            owned = List.of();
            beatAtMs = links.nowMs();
        }
        inbox.add(parts::lose);
    }

    private void beat(long nowMs) {
        Endpoint at = coordinator;
        int said;
        synchronized (lock) {
            if (!subscribed || at == null || isBeating || nowMs < beatAtMs) return;
            isBeating = true;
            beatAtMs = Long.MAX_VALUE;
            said = epoch;
        }
        links.ask(at, request(said)).whenComplete((answer, failure) ->
                heard((ConsumerGroupHeartbeatResponse) answer, failure));
    }

    private ConsumerGroupHeartbeatRequest request(int epoch) {
        synchronized (lock) {
            String rack = settings.get(ConsumerSettings.CLIENT_RACK);
            boolean isByName = expression.isEmpty();
            return ConsumerGroupHeartbeatRequest.DEFAULT.withGroupId(groupId).withMemberId(memberId)
                    .withMemberEpoch(epoch).withInstanceId(instanceId).withRackId(rack.isEmpty() ? null : rack)
                    .withRebalanceTimeoutMs(settings.get(ConsumerSettings.MAX_POLL_INTERVAL_MS))
                    .withSubscribedTopicNames(isByName ? topics : null)
                    .withSubscribedTopicRegex(isByName ? null : expression)
                    .withServerAssignor(settings.find(ConsumerSettings.GROUP_REMOTE_ASSIGNOR).orElse(null))
                    .withTopicPartitions(epoch == JOINS ? List.of() : owned);
        }
    }

    /// On the loop.
    private void heard(ConsumerGroupHeartbeatResponse answer, Throwable failure) {
        long nowMs = links.nowMs();
        synchronized (lock) {
            isBeating = false;
            if (!subscribed) return;
            beatAtMs = Math.min(beatAtMs, nowMs + (failure != null ? backoffMs : answer.heartbeatIntervalMs()));
        }
        if (failure != null) {
            coordinator = null;
            return;
        }
        switch (answer.errorCode()) {
            case Errors.NONE -> {
                synchronized (lock) {
                    epoch = answer.memberEpoch();
                }
                if (answer.assignment() != null) inbox.add(() -> take(answer.assignment(), true));
            }
            case Errors.UNKNOWN_MEMBER_ID, Errors.FENCED_MEMBER_EPOCH -> out();
            case Errors.NOT_COORDINATOR, Errors.COORDINATOR_NOT_AVAILABLE -> {
                coordinator = null;
                beatSoon(0);
            }
            case Errors.COORDINATOR_LOAD_IN_PROGRESS -> beatSoon(backoffMs);
            default -> inbox.add(() -> {
                throw new Refused(answer.errorCode(), "group " + groupId, answer.errorMessage());
            });
        }
    }

    /// @param asks whether to ask for the names of topics that are not known yet
    private void take(ConsumerGroupHeartbeatResponse.Assignment target, boolean asks) {
        var partitions = new ArrayList<TopicPartition>();
        var ids = new ArrayList<ConsumerGroupHeartbeatRequest.TopicPartitions>();
        var unknown = new ArrayList<Uuid>();
        for (var topic : target.topicPartitions()) {
            String name = leaders.nameOf(topic.topicId());
            if (name == null) {
                unknown.add(topic.topicId());
                continue;
            }
            for (int each : topic.partitions()) partitions.add(new TopicPartition(name, each));
            ids.add(new ConsumerGroupHeartbeatRequest.TopicPartitions(topic.topicId(), topic.partitions()));
        }
        if (asks && !unknown.isEmpty()) {
            leaders.learn(unknown).whenComplete((_, _) -> inbox.add(() -> take(target, false)));
            return;
        }
        parts.take(Assignor.range(), new Assignor.Share(partitions, null));
        synchronized (lock) {
            owned = ids;
            beatAtMs = links.nowMs();
        }
        beat(links.nowMs());
    }

    @Override
    public void commitRefused(short error) {
        switch (error) {
            case Errors.NOT_COORDINATOR, Errors.COORDINATOR_NOT_AVAILABLE -> coordinator = null;
            case Errors.STALE_MEMBER_EPOCH, Errors.UNKNOWN_MEMBER_ID -> beatSoon(0);
            default -> { }
        }
    }

    /// A static member only says that it will be back (KIP-345).
    @Override
    public void unsubscribe(String reason) {
        boolean isIn = generation() > 0 && coordinator != null;
        synchronized (lock) {
            subscribed = false;
        }
        if (isIn) {
            try {
                links.await(links.ask(coordinator, request(instanceId == null ? LEAVES : IS_AWAY)),
                        links.nowMs() + LEAVE_MS_MAX);
            } catch (Unreachable | Refused e) {
                // It will be missed, which is the same, only later.
            }
        }
        synchronized (lock) {
            epoch = JOINS;
            owned = List.of();
        }
    }

    @Override
    public void close() {
        closed = true;
    }
}
