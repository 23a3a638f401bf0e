package moldau.client.net;

import java.util.ArrayDeque;
import java.util.List;
import java.util.function.BooleanSupplier;
import moldau.base.Clock;
import moldau.base.Endpoint;
import moldau.base.Saturating;
import moldau.wire.conversation.Link;
import moldau.wire.conversation.Silence;
import moldau.wire.message.FetchRequest;
import moldau.wire.message.JoinGroupRequest;
import moldau.wire.message.Request;
import moldau.wire.message.Response;
import moldau.wire.message.ShareFetchRequest;
import moldau.wire.message.SyncGroupRequest;

/// A [Link] that knows when a response is overdue. Responses come in order, so only the oldest request counts. It is
/// overdue after the time for which the broker may hold it, plus twice the time that this broker has lately needed.
/// On the event loop, except where a method says otherwise.
final class WatchedLink {
    static final long NEVER = Long.MAX_VALUE;
    /// The shortest wait before a response is overdue. No cluster replaces an unresponsive broker sooner.
    static final long PATIENCE_NANOS_MIN = 1_000_000_000L;
    private static final long PATIENCE_NANOS_MAX = 5_000_000_000L;
    /// The expected duration of JoinGroup and SyncGroup. Most rebalances end within it, and the full rebalance timeout
    /// would be too long to wait for an unresponsive coordinator.
    private static final int REBALANCE_MS = 3_000;

    final Endpoint at;
    final Link link;
    private final Clock clock;
    private final ArrayDeque<Call> unanswered = new ArrayDeque<>();
    /// The time of the last response, or the end of its throttle time.
    private long freeNanos;
    /// When the first request failed since the last response; [#NEVER] if none has.
    private long brokenNanos = NEVER;
    private volatile long patienceNanos = PATIENCE_NANOS_MIN;
    private volatile long overdueNanos = NEVER;
    /// A broker whose silent connection was replaced may be frozen. Until this time or its next response, other brokers
    /// are preferred, and are asked about its roles without a second wait.
    private volatile long doubtedUntilNanos = Long.MIN_VALUE;

    WatchedLink(Endpoint at, Link link, Clock clock) {
        this.at = at;
        this.link = link;
        this.clock = clock;
        this.freeNanos = clock.nowNanos();
    }

    /// @param role why the request goes to this broker, or null if it is for this specific broker and never moves
    /// @param isCancelled whether the caller no longer needs the response
    void ask(Request request, short versionMax, long timeoutMs, BrokerRole role, BooleanSupplier isCancelled,
            Link.Reply reply) {
        if (isDeserted()) {
            doubtedUntilNanos = clock.nanosIn(timeoutMs);
            link.disconnect();
        }
        var call = new Call(request, role, isCancelled, reply);
        unanswered.addLast(call);
        reckon();
        link.ask(request, versionMax, timeoutMs, call);
    }

    /// Whether the broker still owes responses, and nobody waits for any. If it is needed again, it has probably come
    /// back on another machine, and a request would wait behind them on a dead connection until their timeout.
    private boolean isDeserted() {
        for (Call each : unanswered) {
            boolean isAbandoned = each.isGivenUp || each.isCancelled.getAsBoolean() && overdueNanos <= clock.nowNanos();
            if (!isAbandoned) return false;
        }
        // During a backoff there is no connection, and disconnecting would only cut the backoff short.
        return !unanswered.isEmpty() && link.mayConnect();
    }

    private static int heldMs(Request request) {
        return switch (request) {
            case FetchRequest fetch -> Math.max(0, fetch.maxWaitMs());
            case ShareFetchRequest fetch -> Math.max(0, fetch.maxWaitMs());
            case JoinGroupRequest _, SyncGroupRequest _ -> REBALANCE_MS;
            default -> 0;
        };
    }

    private void reckon() {
        Call oldest = unanswered.peekFirst();
        overdueNanos = oldest == null ? NEVER
                : Saturating.plus(expectedNanos(), oldest.role != null && isDoubted() ? 0 : patienceNanos);
    }

    private boolean isDoubted() {
        return clock.nowNanos() < doubtedUntilNanos;
    }

    /// Returns when the oldest request's response is expected, allowing for throttling and long polling but not for
    /// latency.
    long expectedNanos() {
        Call oldest = unanswered.getFirst();
        return Saturating.plus(Math.max(oldest.requestedNanos, freeNanos), oldest.heldNanos);
    }

    /// When the next response is overdue; [#NEVER] if none is awaited. Callable from any thread.
    long overdueNanos() {
        return overdueNanos;
    }

    /// How long this broker may take for a response. Callable from any thread.
    long patienceNanos() {
        return patienceNanos;
    }

    /// Whether a request can be expected to be answered without delay. Callable from any thread.
    boolean isPrompt() {
        return link.mayConnect() && !link.isHeld() && !isDoubted() && clock.nowNanos() < overdueNanos;
    }

    /// Since when the connection has been failing, if requests wait for the next attempt now; else [#NEVER].
    long brokenNanos() {
        return link.mayConnect() || unanswered.isEmpty() ? NEVER : brokenNanos;
    }

    /// Returns the unanswered requests that are meant for a leader or coordinator, and so could go to another broker.
    List<Call> movable() {
        return unanswered.stream().filter(each -> each.role != null && !each.isGivenUp).toList();
    }

    /// A request that waits for its response or failure.
    final class Call implements Link.Reply {
        final BrokerRole role;
        private final long requestedNanos;
        private final long heldNanos;
        private final boolean bringsRecords;
        private final BooleanSupplier isCancelled;
        private final Link.Reply reply;
        /// Whether [#giveUp] has failed the request, so that a late response is dropped.
        private boolean isGivenUp;

        private Call(Request request, BrokerRole role, BooleanSupplier isCancelled, Link.Reply reply) {
            this.role = role;
            this.requestedNanos = clock.nowNanos();
            this.heldNanos = Saturating.nanos(heldMs(request));
            this.bringsRecords = request instanceof FetchRequest || request instanceof ShareFetchRequest;
            this.isCancelled = isCancelled;
            this.reply = reply;
        }

        /// Fails the request because its role has moved. The connection stays, so other requests on it are neither
        /// repeated nor reordered. Nothing happens if the request has ended.
        void giveUp() {
            if (isGivenUp || !unanswered.contains(this)) return;
            if (link.withdraw(this)) end();
            else if (!role.mayBeRepeated()) return;
            isGivenUp = true;
            reply.unanswered(new Silence(Silence.Cause.UNREACHABLE,
                    at + " did not answer, and is no longer the leader or coordinator"));
        }

        private void end() {
            unanswered.remove(this);
            reckon();
        }

        @Override
        public void answered(Response response, int version) {
            long nowNanos = clock.nowNanos();
            long tookNanos = Math.max(0, nowNanos - expectedNanos());
            patienceNanos =
                    Math.clamp(Math.max(2 * tookNanos, patienceNanos / 2), PATIENCE_NANOS_MIN, PATIENCE_NANOS_MAX);
            int throttleMs = response == null ? 0 : Math.max(0, response.throttleTimeMs());
            freeNanos = Math.max(freeNanos, clock.nanosIn(throttleMs));
            brokenNanos = NEVER;
            doubtedUntilNanos = Long.MIN_VALUE;
            end();
            if (!isGivenUp) reply.answered(response, version);
        }

        @Override
        public void unanswered(Silence why) {
            if (why.cause().isOutage()) brokenNanos = Math.min(brokenNanos, clock.nowNanos());
            end();
            if (!isGivenUp) reply.unanswered(why);
        }

        @Override
        public boolean admits(int bytes) {
            // The response to an abandoned fetch is not read, because its records would not be charged to any memory
            // budget.
            return isGivenUp ? !bringsRecords : reply.admits(bytes);
        }
    }
}
