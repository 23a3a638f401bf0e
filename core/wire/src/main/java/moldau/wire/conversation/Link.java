package moldau.wire.conversation;

import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import moldau.base.Buffers;
import moldau.base.Clock;
import moldau.base.Endpoint;
import moldau.base.Guard;
import moldau.base.Loop;
import moldau.base.MoldauVersion;
import moldau.base.Network;
import moldau.base.Network.Connection;
import moldau.base.Saturating;
import moldau.base.fault.Malformed;
import moldau.wire.Inexpressible;
import moldau.wire.WireWriter;
import moldau.wire.message.Api;
import moldau.wire.message.ApiVersionsRequest;
import moldau.wire.message.ApiVersionsResponse;
import moldau.wire.message.FetchRequest;
import moldau.wire.message.ProduceRequest;
import moldau.wire.message.Request;
import moldau.wire.message.Response;

/// Asks one other node. Connects when there is something to ask; the [Greeting] goes first, and each
/// request in the highest version both ends know, in order. [OlderBrokers] fits it to that version.
///
/// ```text
///   no session ──ask──► pause ──► connecting ──open──► greeting ──ApiVersions──► talking
///        ▲                                                                          │
///        └────────── closed, timed out, nonsense: all are unanswered ◄──────────────┘
/// ```
///
/// Nothing is sent twice: whoever asked decides whether to ask again. A node that answers with a time
/// of throttling does not read for so long, and is left alone (KIP-219). On one loop.
public final class Link {
    /// What a node is asked first.
    public static final ApiVersionsRequest HELLO = ApiVersionsRequest.DEFAULT
            .withClientSoftwareName("moldau-java")
            .withClientSoftwareVersion(MoldauVersion.NUMBER);

    private static final int UNANSWERED_MAX = 256;
    private static final int POOLED_BYTES_MIN = 16 << 10;
    /// A node that does not read must not use up the buffers that others need.
    private static final int POOLED_BYTES_MAX = 8 << 20;
    private static final long STARVED_RETRY_NANOS = 20_000_000L;
    /// A request needs some time to reach the node, even if a tenth of a session's lifetime is less.
    private static final long SESSION_MARGIN_MS = 1_000;

    private final Way way;
    private final Manner manner;
    private final Loop loop;
    private final Endpoint to;
    private final WireWriter out = new WireWriter();
    private final ArrayDeque<Asked> waiting = new ArrayDeque<>();
    private Session session;
    private Loop.Timer timer;
    private long timerNanos;
    /// Nothing was asked since.
    private long usedNanos;
    /// The node does not read before. Any thread asks for it.
    private volatile long heldUntilNanos;
    /// Connecting failed so often in a row.
    private int failures;
    /// Nothing connects before. Any thread asks for it.
    private volatile long againNanos;
    private boolean closed;
    /// Null if anybody will do.
    private Addressee addressee;
    /// Where the node has last answered; null before it has.
    private Endpoint lastAddress;
    /// How long the node may be silent at present. It doubles whenever it runs out, so that a slow node is still heard.
    private long silenceNanos;

    /// By which nodes are reached.
    ///
    /// @param loop where everything happens
    /// @param clientId what we call ourselves
    /// @param answerMs how long an answer may take
    /// @param bugs hears of a bug in writing a request or parsing a response, which then costs only the connection;
    ///     null to let it escape
    /// @param silenceMs how long not a single byte may come, beside the time for which a fetch may wait;
    ///     `Long.MAX_VALUE` if only `answerMs` counts
    /// @param clusterId of the nodes; null if it is not known, or can change
    public record Way(Network network, Loop loop, Clock clock, String clientId, int answerMs, Guard bugs,
            long silenceMs, String clusterId) {
        public Way(Network network, Loop loop, Clock clock, String clientId, int answerMs, Guard bugs) {
            this(network, loop, clock, clientId, answerMs, bugs, Long.MAX_VALUE, null);
        }

        public Way(Network network, Loop loop, Clock clock, String clientId, int answerMs) {
            this(network, loop, clock, clientId, answerMs, null);
        }

        /// The same way for another loop.
        public Way on(Loop other) {
            return new Way(network, other, clock, clientId, answerMs, bugs, silenceMs, clusterId);
        }
    }

    /// What became of a request; one of the two is called, once.
    public interface Reply {
        /// @param response null to Produce with acks 0, which the kernel has taken
        /// @param version the response was written in
        void answered(Response response, int version);

        void unanswered(Silence why);

        /// Whether there is memory for a response of this size. If not, the connection is closed, and the request stays
        /// unanswered. It is asked only where [Manner#keepsAnswers].
        default boolean admits(int bytes) {
            return true;
        }
    }

    private record Asked(Request request, int versionMax, long fromNanos, long answerMs, Reply reply) {
        Asked from(long nanos) {
            return new Asked(request, versionMax, nanos, answerMs, reply);
        }

        /// How long the node may hold the response back on purpose.
        long heldNanos() {
            return request instanceof FetchRequest fetch ? Saturating.nanos(Math.max(0, fetch.maxWaitMs())) : 0;
        }

        void refuse(String why) {
            reply.unanswered(new Silence(Silence.Cause.UNSUPPORTED, why));
        }
    }

    public Link(Way way, Manner manner, Endpoint to) {
        this.way = way;
        this.manner = manner;
        this.loop = way.loop();
        this.to = to;
        long now = way.clock().nowNanos();
        this.usedNanos = now;
        this.heldUntilNanos = now;
        this.againNanos = now;
        this.silenceNanos = Saturating.nanos(way.silenceMs());
    }

    /// Says whom the requests are for that have not been sent yet. They fail if another node answers.
    ///
    /// @param meant null if anybody will do
    public Link to(Addressee meant) {
        addressee = meant;
        return this;
    }

    public void ask(Request request, Reply reply) {
        ask(request, Short.MAX_VALUE, reply);
    }

    public void ask(Request request, int versionMax, Reply reply) {
        ask(request, versionMax, way.answerMs(), reply);
    }

    /// @param versionMax not above this, whatever the node can do
    /// @param answerMs how long the answer may take, beside the time for which the node tells us to wait.
    ///     Answers come in order: one that does not come holds up all others, and the connection is given up
    public void ask(Request request, int versionMax, long answerMs, Reply reply) {
        assert loop.isCurrent() : "asked off the loop";
        if (closed || waiting.size() >= manner.waitingMax()) {
            reply.unanswered(Silence.unreachable(closed ? "closed" : "too many requests are waiting for " + to));
            return;
        }
        long now = way.clock().nowNanos();
        if (session != null && session.isIdle(now)) session.end(Silence.unreachable("idle"), 0);
        usedNanos = now;
        var asked = new Asked(request, versionMax, now, answerMs, reply);
        waiting.add(asked);
        watch(Math.min(deadline(asked), silenceDeadline()));
        if (session == null) connect();
        else session.sendWaiting();
    }

    private void connect() {
        session = new Session();
        if (mayConnect()) session.begin();
        else loop.at(againNanos, session::begin);
    }

    /// Takes back a request that has not been sent. Its reply is then never called.
    ///
    /// @return false if it is too late for that
    public boolean withdraw(Reply reply) {
        return waiting.removeIf(each -> each.reply == reply);
    }

    /// Whether it is not too early to connect again. Callable from any thread.
    public boolean mayConnect() {
        return way.clock().nowNanos() >= againNanos;
    }

    /// The versions the node speaks; null while there is no connection.
    public Map<Api, ApiVersionsResponse.ApiVersion> versions() {
        return session == null ? null : session.versions;
    }

    /// Keeps the bytes of the response that a [Reply] is being told, as [FrameReader#share] does. Not where
    /// [Manner#keepsAnswers].
    public Buffers.Lease shareAnswer() {
        return session.frames.share();
    }

    /// Whether any request has no outcome yet.
    public boolean isAsking() {
        return soonest() != null;
    }

    /// Gives the present connection up, with all that is asked. The next request makes a new one at once.
    public void disconnect() {
        if (session != null) session.end(Silence.unreachable("the connection to " + to + " was given up"), 0);
    }

    /// Closes the connection for good.
    public void close() {
        closed = true;
        if (timer != null) timer.cancel();
        timer = null;
        if (session != null) session.end(Silence.unreachable("closed"), 0);
    }

    private void watch(long deadlineNanos) {
        if (timer != null) {
            if (deadlineNanos >= timerNanos) return;
            timer.cancel();
        }
        timerNanos = deadlineNanos;
        timer = loop.at(deadlineNanos, this::tick);
    }

    private void tick() {
        timer = null;
        Asked first = soonest();
        if (first != null && deadline(first) <= way.clock().nowNanos()) {
            String what = first == session.leaving ? " did not read a request within " : " did not answer within ";
            session.fail(Silence.unreachable(to + what + first.answerMs + " ms"));
        } else if (silenceDeadline() <= way.clock().nowNanos()) {
            long waitedMs = silenceNanos / 1_000_000;
            silenceNanos = Saturating.times(silenceNanos, 2);
            session.fail(Silence.unreachable(to + " was silent for " + waitedMs + " ms"));
        }
        // Who was told may have asked again.
        first = soonest();
        if (first != null) watch(Math.min(deadline(first), silenceDeadline()));
    }

    /// @return `Long.MAX_VALUE` if there is none
    private long silenceDeadline() {
        if (way.silenceMs() == Long.MAX_VALUE) return Long.MAX_VALUE;
        boolean isSent = session != null && !session.sent.isEmpty();
        Asked oldest = isSent ? session.sent.peek() : waiting.peek();
        if (oldest == null) return Long.MAX_VALUE;
        long from = Math.max(oldest.fromNanos, heldUntilNanos);
        if (session != null) from = Math.max(from, session.heardNanos);
        return Saturating.plus(Saturating.plus(from, oldest.heldNanos()), silenceNanos);
    }

    /// @return null if nothing is asked
    private Asked soonest() {
        Asked soonest = null;
        if (session != null) {
            soonest = session.leaving;
            for (Asked each : session.sent) soonest = sooner(soonest, each);
        }
        for (Asked each : waiting) soonest = sooner(soonest, each);
        return soonest;
    }

    private Asked sooner(Asked one, Asked other) {
        return one == null || deadline(other) < deadline(one) ? other : one;
    }

    private long deadline(Asked asked) {
        long from = heldUntilNanos - asked.fromNanos > 0 ? heldUntilNanos : asked.fromNanos;
        return Saturating.plus(from, Saturating.nanos(asked.answerMs));
    }

    /// Whether the node has told us to wait, and that time is not over. Callable from any thread.
    public boolean isHeld() {
        return heldUntilNanos - way.clock().nowNanos() > 0;
    }

    private void hold(int ms) {
        if (ms <= 0) return;
        long untilNanos = way.clock().nanosIn(ms);
        if (untilNanos - heldUntilNanos <= 0) return;
        heldUntilNanos = untilNanos;
        loop.at(untilNanos, () -> {
            if (session != null) session.sendWaiting();
        });
    }

    /// One connection from its making to its end.
    private final class Session implements Connection.Events, FrameReader.Sink {
        final ArrayDeque<Asked> sent = new ArrayDeque<>();
        /// A request that gets no answer and is not all in the kernel; else null. Nothing is sent behind it, so a node
        /// that does not read holds up who asks, and when the connection breaks it is known what has not left.
        Asked leaving;
        private int leavingVersion;
        long heardNanos = way.clock().nowNanos();
        private final Greeting greeting = new Greeting(to, HELLO.withReconnectsAtOnce(manner.reconnectsAtOnce()));
        private final Correspondence correspondence = new Correspondence(way.clientId(), UNANSWERED_MAX)
                .presenting(manner.nodePass()).watchingErrors(code -> greeting.sawError(code, way.clock().nowNanos()));
        private final FrameReader frames = new FrameReader(loop.replicationBuffers(), manner.answerBytesMax(), this)
                .trustUpTo(manner.trustedAnswerBytes());
        /// Stands in for the reader above where answers are kept; else null.
        private final KeptFrames kept = !manner.keepsAnswers() ? null
                : new KeptFrames(manner.answerBytesMax(), manner::array, this::admits, this::frame);
        private Connection connection;
        private Loop.Timer setup;
        /// Whether a question of the greeting is under way. Nothing else is then.
        private boolean isGreeting;
        /// For whom the last greeting was.
        private Addressee greeted;
        /// Null until the first greeting is over.
        private Map<Api, ApiVersionsResponse.ApiVersion> versions;
        /// From then on, the connection's authentication is about to expire.
        private long staleNanos = Long.MAX_VALUE;
        private Runnable reauthenticate;
        private boolean isReauthenticating;
        /// What has waited for an authentication is sent, however short its lifetime is.
        private boolean isJustAuthenticated = true;
        /// A broker ends a share session with its connection, and gives the member's records to others.
        private boolean hasShareSession;
        private boolean over;

        void begin() {
            if (over) return;
            connection = way.network().connect(to, loop, this);
            long setupNanos = manner.setupNanos(failures + 1);
            if (setupNanos == Saturating.NEVER) return;
            setup = loop.at(Saturating.plus(way.clock().nowNanos(), setupNanos), () -> fail(Silence.unreachable(
                    "no connection to " + to + " within " + setupNanos / 1_000_000 + " ms")));
        }

        /// The node closes a connection that was idle for long. A new one keeps the next request from being lost.
        boolean isIdle(long now) {
            return waiting.isEmpty() && sent.isEmpty() && leaving == null && now - usedNanos > manner.idleNanos();
        }

        @Override
        public void onSessionLimit(long lifetimeMs, Runnable again) {
            reauthenticate = again;
            long marginMs = Math.max(lifetimeMs / 10, Math.min(lifetimeMs / 2, SESSION_MARGIN_MS));
            staleNanos = Saturating.plus(way.clock().nowNanos(), Saturating.nanos(lifetimeMs - marginMs));
        }

        @Override
        public void onOpen(Connection it) {
            connection = it;
            if (over) {
                it.close();
                return;
            }
            if (isReauthenticating) {
                isReauthenticating = false;
                isJustAuthenticated = true;
                sendWaiting();
                return;
            }
            if (setup != null) setup.cancel();
            if (manner.excusesSetup()) restartWaiting();
            greet();
        }

        /// Asks the greeting's next question, or ends the greeting.
        private void greet() {
            Greeting.Question question = greeting.next(addressee);
            isGreeting = question != null;
            if (isGreeting) {
                out.begin();
                correspondence.ask(out, question.request().api(), question.version(), question.request());
                connection.send(ByteBuffer.wrap(out.toBytes()));
            } else if (greeting.mismatch(addressee) instanceof Silence why) {
                manner.refused(to, why.why());
                fail(why);
            } else {
                greeted = addressee;
                if (versions == null) beginTalking();
                sendWaiting();
            }
        }

        private void beginTalking() {
            versions = greeting.versions();
            lastAddress = connection.peer();
            failures = 0;
            if (manner.excusesSetup()) restartWaiting();
            manner.greeted(greeting.offer());
        }

        void sendWaiting() {
            if (versions == null || over || isReauthenticating || isGreeting) return;
            boolean isStale = !isJustAuthenticated && staleNanos != Long.MAX_VALUE
                    && way.clock().nowNanos() >= staleNanos;
            isJustAuthenticated = false;
            while (!isStale && !waiting.isEmpty() && maySend() && isAddressee()) send(waiting.poll());
            if (waiting.isEmpty() || !sent.isEmpty() || !maySend()) return;
            if (greeting.isDoubted(addressee)) replace();
            else if (isStale) renew();
            else greet();
        }

        /// A client learns who is at a bootstrap address only after it has connected to it.
        private boolean isAddressee() {
            return Objects.equals(greeted, addressee) && !greeting.isDoubted(addressee);
        }

        /// The node closes the connection at the first request after its authentication has expired (KIP-368). A new
        /// connection is preferred, because that also works if the principal has changed.
        private void renew() {
            if (!hasShareSession) {
                replace();
                return;
            }
            isReauthenticating = true;
            staleNanos = Long.MAX_VALUE;
            reauthenticate.run();
        }

        /// Nothing is in flight, and what waits is sent on the next connection.
        private void replace() {
            List<Asked> unsent = List.copyOf(waiting);
            waiting.clear();
            end(Silence.unreachable("replaced"), 0);
            waiting.addAll(unsent);
            if (!waiting.isEmpty()) connect();
        }

        private boolean maySend() {
            return !over && !isReauthenticating && !isGreeting && leaving == null && !correspondence.isFull()
                    && !isHeld();
        }

        private void send(Asked asked) {
            Fitting fitting;
            try {
                fitting = asked.reply instanceof Fitting.Parts ? null : OlderBrokers.fit(asked.request, versions);
            } catch (RuntimeException | Error bug) {
                if (way.bugs() == null) throw bug;
                failedToWrite(asked, bug);
                return;
            }
            if (fitting instanceof Fitting.Replaced replaced) {
                Reply parts = replaced.replyFor(asked.reply);
                for (int i = replaced.requests().size() - 1; i >= 0; i--) {
                    waiting.addFirst(new Asked(
                            replaced.requests().get(i), asked.versionMax, asked.fromNanos, asked.answerMs, parts));
                }
            } else if (fitting instanceof Fitting.Impossible why) {
                asked.refuse(KafkaReleases.needs(to, why.what(), why.release()));
            } else {
                write(asked);
            }
        }

        private void failedToWrite(Asked asked, Throwable bug) {
            way.bugs().failed(bug);
            waiting.addFirst(asked);
            fail(Silence.unreachable("an internal error in writing a request to " + to));
        }

        private void write(Asked asked) {
            Api api = asked.request.api();
            int version = version(api, asked.versionMax);
            if (version < 0) {
                asked.refuse(KafkaReleases.lacks(to, api));
                return;
            }
            boolean isAnswered = !(asked.request instanceof ProduceRequest produce && produce.acks() == 0);
            out.begin();
            try {
                if (isAnswered) correspondence.ask(out, api, version, asked.request);
                else correspondence.tell(out, api, version, asked.request);
            } catch (Inexpressible e) {
                asked.refuse(KafkaReleases.lacks(to, asked.request, version, e));
                return;
            } catch (RuntimeException | Error bug) {
                if (way.bugs() == null) throw bug;
                failedToWrite(asked, bug);
                return;
            }
            hasShareSession |= api == Api.SHARE_FETCH;
            if (isAnswered) {
                sent.add(asked);
            } else {
                leaving = asked;
                leavingVersion = version;
            }
            sendWritten();
        }

        @Override
        public void onSent(Connection it) {
            if (leaving == null) return;
            Asked left = leaving;
            leaving = null;
            // The node reads, however slowly: the time of those that had to wait for this one begins now.
            restartWaiting();
            left.reply.answered(null, leavingVersion);
            sendWaiting();
        }

        private void restartWaiting() {
            long now = way.clock().nowNanos();
            for (int i = waiting.size(); i > 0; i--) waiting.add(waiting.poll().from(now));
        }

        /// What was written is copied, so that its records are their owner's again. A large request goes straight to
        /// where the kernel can take it.
        private void sendWritten() {
            int size = Math.toIntExact(out.size());
            manner.sent(size);
            boolean isPooled = size >= POOLED_BYTES_MIN && connection.unsentBytes() + size <= POOLED_BYTES_MAX;
            Buffers.Lease lease = isPooled ? loop.buffers().acquire(size) : null;
            ByteBuffer copy = out.copyTo(lease == null ? ByteBuffer.allocate(size) : lease.bytes()).flip();
            // The writer would keep the records' whole arrays alive until the next request, outside of any budget.
            out.begin();
            if (lease == null) connection.send(copy);
            else connection.send(lease);
        }

        /// @return -1 if there is none that both know
        private int version(Api api, int versionMax) {
            ApiVersionsResponse.ApiVersion theirs = versions.get(api);
            if (theirs == null) return -1;
            int version = Math.min(versionMax, Math.min(api.versionMax(), theirs.maxVersion()));
            return version >= Math.max(api.versionMin(), theirs.minVersion()) ? version : -1;
        }

        @Override
        public ByteBuffer readInto(Connection it) {
            return kept == null ? frames.readInto() : null;
        }

        @Override
        public void onBytes(Connection it, ByteBuffer borrowed) {
            try {
                if (kept != null) kept.bytes(borrowed);
                else frames.bytes(borrowed);
                feed();
            } catch (Malformed malformed) {
                fail(Silence.unreachable(to + " sent a response that cannot be parsed: " + malformed.getMessage()));
            }
        }

        private boolean admits(int bytes) {
            if (sent.isEmpty() || sent.peek().reply.admits(bytes)) return true;
            fail(Silence.unreachable("there is no memory for a response of " + bytes + " bytes from " + to));
            return false;
        }

        /// Where the buffers are used up the rest of an answer waits in the kernel.
        private void feed() {
            if (over) return;
            heardNanos = way.clock().nowNanos();
            boolean isStarved = !frames.makeRoom();
            connection.pauseReading(isStarved);
            if (isStarved) loop.at(way.clock().nowNanos() + STARVED_RETRY_NANOS, this::feed);
        }

        @Override
        public boolean frame(ByteBuffer frame) {
            if (over) return true;
            Correspondence.Answer answer = parse(frame);
            hold(answer.response().throttleTimeMs());
            if (isGreeting) {
                greeting.heard(answer.response());
                greet();
                return true;
            }
            Asked asked = sent.poll();
            long usualNanos = Saturating.nanos(way.silenceMs());
            if (silenceNanos > usualNanos && isWithin(asked, usualNanos)) silenceNanos = usualNanos;
            greeting.overheard(answer.response());
            asked.reply.answered(answer.response(), answer.version());
            sendWaiting();
            return true;
        }

        private boolean isWithin(Asked asked, long nanos) {
            return way.clock().nowNanos() - asked.fromNanos - asked.heldNanos() < nanos;
        }

        /// Nothing outside the connection has changed yet. A bug of whoever gets the response is not caught here.
        private Correspondence.Answer parse(ByteBuffer frame) {
            try {
                if (!isGreeting) manner.received(Integer.BYTES + frame.remaining());
                return correspondence.answer(frame);
            } catch (RuntimeException | Error bug) {
                if (bug instanceof Malformed || way.bugs() == null) throw bug;
                way.bugs().failed(bug);
                throw new Malformed("an internal error");
            }
        }

        @Override
        public void borrowEnds() {}

        @Override
        public void onClosed(Connection it, Connection.Reason reason) {
            if (over) return;
            if (isReauthenticating) {
                replace();
                return;
            }
            String trouble = it.trouble().isEmpty() ? "" : ": " + it.trouble();
            boolean isSameHost = reason == Connection.Reason.REFUSED
                    && (lastAddress == null || lastAddress.equals(it.peer()));
            Silence why = switch (reason) {
                case REFUSED -> new Silence(isSameHost ? Silence.Cause.UNREACHABLE : Silence.Cause.NOT_LOCATED,
                        Silence.NOBODY_LISTENS + to);
                case NOT_LOCATED -> new Silence(Silence.Cause.NOT_LOCATED, Silence.CANNOT_CONNECT + to + trouble);
                case TIMED_OUT -> Silence.unreachable("no connection to " + to + " in time" + trouble);
                case ENDED, RESET -> Silence.unreachable(to + " closed the connection" + trouble);
                case UNSAFE -> new Silence(Silence.Cause.UNSAFE, it.trouble());
                case DENIED -> new Silence(Silence.Cause.DENIED, it.trouble());
                case OURS -> Silence.unreachable("closed");
            };
            if (isSameHost) manner.foundNoListener();
            if (!why.cause().isOutage()) manner.refused(to, why.why());
            fail(why);
        }

        /// A node that spoke to us before begins with one failure.
        void fail(Silence why) {
            if (over) return;
            failures++;
            end(why, manner.pauseNanos(failures));
        }

        void end(Silence why, long pauseNanos) {
            if (over) return;
            over = true;
            if (versions != null) manner.parted();
            againNanos = Saturating.plus(way.clock().nowNanos(), pauseNanos);
            if (setup != null) setup.cancel();
            if (connection != null) connection.close();
            frames.close();
            session = null;
            List<Asked> lost = new ArrayList<>(sent);
            if (leaving != null) lost.add(leaving);
            lost.addAll(waiting);
            leaving = null;
            sent.clear();
            waiting.clear();
            for (Asked each : lost) each.reply.unanswered(why);
        }
    }
}
