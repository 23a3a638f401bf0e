package moldau.client.engine.group;

import moldau.base.Endpoint;
import moldau.client.Refused;
import moldau.client.Unreachable;
import moldau.client.config.ConsumerSettings;
import moldau.client.engine.ConsumerContext;
import moldau.client.engine.ConsumerObserver.Timed;
import moldau.client.net.ClientEvent;
import moldau.client.net.Links;
import moldau.wire.message.Request;
import moldau.wire.message.Response;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Sends the heartbeats of a member of a consumer group (KIP-848) or a streams group (KIP-1071). It finds the
/// coordinator, keeps sending while the program works on records, and leaves the group when the program stops polling.
/// What a heartbeat says and what its answer means is up to the member. Callable from any thread.
///
/// @param <Q> the heartbeat request of the group's protocol
public final class HeartbeatSender<Q extends Request> {
    private static final Logger LOG = LoggerFactory.getLogger(HeartbeatSender.class);

    private final ConsumerContext context;
    private final Links links;
    private final CoordinatorFinder coordinator;
    private final HeartbeatSchedule<Q> schedule;
    private final Member<Q> member;
    private final int tickMs;
    private final int pollMsMax;
    private volatile long lastPollMs;
    private volatile boolean isFinding;
    /// The exception that the next poll throws. No heartbeats are sent until then.
    private volatile RuntimeException failure;
    private volatile boolean isClosed;
    private boolean isTicking;

    /// The part that differs between the protocols.
    public interface Member<Q> {
        /// The coordinator at `at` has answered. On the event loop.
        void answered(Endpoint at, Q request, Response answer, long sentMs);

        /// A heartbeat, or the search for the coordinator, has failed in a way that waiting does not cure.
        ///
        /// @param request null for the search
        void refused(Q request, RuntimeException why);
    }

    /// @param tickMs how often the event loop looks whether a heartbeat is due
    public HeartbeatSender(ConsumerContext context, CoordinatorFinder coordinator, HeartbeatSchedule<Q> schedule,
            Member<Q> member, int tickMs) {
        this.context = context;
        this.links = context.links();
        this.coordinator = coordinator;
        this.schedule = schedule;
        this.member = member;
        this.tickMs = tickMs;
        this.pollMsMax = context.settings().get(ConsumerSettings.MAX_POLL_INTERVAL_MS);
    }

    /// The program is polling.
    ///
    /// @throws RuntimeException what [#fail] was given, once
    public void polled() {
        lastPollMs = links.nowMs();
        RuntimeException why = failure;
        if (why == null) return;
        failure = null;
        throw why;
    }

    /// Sends nothing until the next poll, which throws `why`.
    public void fail(RuntimeException why) {
        failure = why;
        context.inbox().nudge();
    }

    /// Has the event loop send heartbeats between polls from now on. On the consumer's thread.
    public void start() {
        if (isTicking) return;
        isTicking = true;
        links.loop().insist(this::tick);
    }

    private void tick() {
        if (isClosed) return;
        links.loop().at(links.nanosIn(tickMs), this::tick);
        Endpoint at = coordinator.known();
        // The poll timeout is not enforced while there is no coordinator to send the leaving heartbeat to.
        boolean stays = at == null || links.nowMs() - lastPollMs <= pollMsMax;
        Q farewell;
        synchronized (schedule) {
            if (!schedule.isIn()) return;
            farewell = stays ? null : schedule.expire();
        }
        if (farewell == null) {
            beat();
            return;
        }
        LOG.warn("The consumer leaves group {}: it was not polled for {} ms. Raise max.poll.interval.ms, or lower"
                + " max.poll.records", context.groupId(), pollMsMax);
        links.ask(at, farewell);
    }

    /// Sends a heartbeat if one is due.
    public void beat() {
        long nowMs = links.nowMs();
        synchronized (schedule) {
            if (isClosed || failure != null || nowMs < schedule.dueMs()) return;
        }
        Endpoint at = coordinator.known();
        if (at == null) {
            find();
            return;
        }
        // The heartbeat is sent under the lock, so that a leaving heartbeat cannot overtake it.
        synchronized (schedule) {
            Q request = schedule.beat(nowMs);
            if (request == null) return;
            coordinator.ask(at, request).whenComplete((answer, why) -> {
                if (why == null) answered(at, request, answer, nowMs);
                else unanswered(at, request, why);
            });
        }
    }

    private void find() {
        if (isFinding) return;
        isFinding = true;
        coordinator.find().whenComplete((_, why) -> {
            isFinding = false;
            if (why == null) beat();
            else if (!CoordinatorFinder.passes(why)) member.refused(null, CoordinatorFinder.unchecked(why));
        });
    }

    private void answered(Endpoint at, Q request, Response answer, long sentMs) {
        context.observer().took(Timed.HEARTBEAT, links.nowMs() - sentMs);
        member.answered(at, request, answer, sentMs);
    }

    private void unanswered(Endpoint at, Q request, Throwable why) {
        if (why instanceof Unreachable) coordinator.forget(at);
        else member.refused(request, CoordinatorFinder.unchecked(why));
        synchronized (schedule) {
            schedule.failed(request, links.nowMs());
        }
    }

    /// Forgets a failure that no poll has thrown, and tells the coordinator that the member leaves.
    ///
    /// @param farewell null to tell it nothing
    public void leave(Q farewell, long deadlineMs) {
        failure = null;
        if (farewell == null || links.failure().hasHappened()) return;
        context.log().tell(ClientEvent.MEMBERSHIP_CHANGED, "Leaving group " + context.groupId());
        try {
            coordinator.tell(farewell, deadlineMs);
        } catch (Unreachable | Refused _) {
            // The coordinator removes the member when its session ends, which is the same, only later.
        }
    }

    public boolean isClosed() {
        return isClosed;
    }

    /// Sends no more heartbeats.
    public void close() {
        isClosed = true;
    }
}
