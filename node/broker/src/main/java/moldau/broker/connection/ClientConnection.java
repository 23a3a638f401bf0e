package moldau.broker.connection;

import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;
import javax.net.ssl.SSLSession;
import moldau.base.Buffers;
import moldau.base.Clock;
import moldau.base.Endpoint;
import moldau.base.Guard;
import moldau.base.Loop;
import moldau.base.Network.Connection;
import moldau.base.Task;
import moldau.base.TurnEndTask;
import moldau.base.fault.Malformed;
import moldau.broker.connection.Credential.Standing;
import moldau.wire.conversation.FrameReader;
import moldau.wire.message.Api;
import moldau.wire.message.ProduceRequest;

/// One client's connection: requests in order, answers in the same order.
///
/// Kafka handles one request of a connection at a time, and clients rely on the order. So do we,
/// with one exception that nobody can tell but by its speed: a Produce may start while earlier
/// Produce requests wait for their replicas or their fsync, because the log already fixes their order.
///
/// A connection can move to another event loop. It then starts no request until all its responses have left, so each
/// request is read, handled and answered on one loop.
///
/// Beside its [Lifecycle], a connection has four independent state machines: [SaslSession], [Postponement],
/// [LoopMigration] and [Dismissal].
public final class ClientConnection implements Connection.Events, Guard {
    /// Answers that may be owed at once: more than any client pipelines, few enough to bound memory.
    static final int OWED_MAX = 128;
    /// As above while the node is short of memory: as many as Kafka's producers have in flight.
    private static final int OWED_FEW = 5;
    /// Unsent bytes beyond which no further request is started: a slow reader waits for itself.
    static final long UNSENT_BYTES_MAX = 8 << 20;
    /// A token that a replaced password got in its last seconds would outlive that password by days.
    private static final Set<Api> WITH_TOKEN_SECRETS =
            EnumSet.of(Api.CREATE_DELEGATION_TOKEN, Api.DESCRIBE_DELEGATION_TOKEN);

    private final BoundListener listener;
    private final Endpoint peer;
    /// The connections of the loop that accepted this one, and of the loop that has it now.
    private final ClientConnections first;
    private ClientConnections all;
    private final FrameReader frames;
    private final Clock clock;
    private final ArrayDeque<PendingResponse> owed = new ArrayDeque<>(4);
    private final UnsentResponses leaving = new UnsentResponses();
    private final Presence presence = new Presence();
    private final Mute mute = new Mute(task(this::unmuted));
    private final SaslSession session;
    private final Postponement postponement = new Postponement();
    private final Dismissal dismissal = new Dismissal();
    private final TurnEndTask resumption = new TurnEndTask(task(this::resume));
    private Lifecycle lifecycle = Lifecycle.OPEN;
    private PartialRequest partialRequest = PartialRequest.NONE;
    private LoopMigration migration;
    private Connection connection;
    private Software software = Software.UNKNOWN;
    private boolean reconnectsAtOnce;
    private Principal principal = Principal.ANONYMOUS;
    private Credential credential = Credential.LASTING;
    /// Whether the client has been allowed a request that only nodes make.
    private boolean servesCluster;
    /// Whether the client has been served nothing but ApiVersions, with which nodes probe each other.
    private boolean onlyProbes = true;
    /// The size of the request that is being handled.
    private int requestBytes;
    private boolean heldBack;
    /// Null for most.
    private Map<Object, Task> whenClosed;
    private int othersOwed;
    /// When bytes last came or went: a slow client is not a silent one.
    private long lastActiveNanos;
    /// Who pays for the time in which bytes are read and handled: the latest request. Null without a quota.
    private Bill paying;
    private long payingSinceNanos;
    private boolean isReading;
    /// The address that ACLs are checked against.
    private String host;
    private boolean isOfNode;
    private long requestNumber;
    private final Map<Class<?>, Object> attachments = new LinkedHashMap<>(2);
    private final Affinity affinity = new Affinity();
    private long openedNanos;
    /// Null for most.
    private Luggage luggage;

    /// A connection only moves down this list.
    private enum Lifecycle {
        OPEN,
        /// No further request starts. A last response may still be sent.
        CLOSING,
        CLOSED
    }

    /// What a partly read request waits for.
    private enum PartialRequest {
        /// There is none, or the connection is not being read because its next request could not start anyway.
        NONE,
        AWAITS_BYTES,
        /// Reading is paused until the node has a buffer for the rest.
        AWAITS_MEMORY
    }

    /// What the client said it is, in ApiVersions (KIP-511).
    public record Software(String name, String version) {
        public static final Software UNKNOWN = new Software("unknown", "unknown");
    }

    ClientConnection(BoundListener listener, Endpoint peer, ClientConnections all, Buffers buffers, Clock clock) {
        this.listener = listener;
        this.peer = peer;
        this.host = peer.host();
        this.first = all;
        this.all = all;
        this.clock = clock;
        this.session = new SaslSession(listener.authentication().login(this));
        int frameBytesMax = session.awaitsAuthentication() ? listener.authentication().frameBytesMax()
                : all.limits().frameBytesMax();
        this.frames = new FrameReader(buffers, frameBytesMax, new FrameReader.Sink() {
            @Override
            public boolean frame(ByteBuffer frame) {
                return take(frame);
            }

            @Override
            public void borrowEnds() {
                ClientConnection.this.all.apis().borrowEnds();
            }
        });
    }

    public Loop loop() {
        return connection.loop();
    }

    public Endpoint peer() {
        return peer;
    }

    String host() {
        return host;
    }

    /// A broker has confirmed that this client works for a caller at another address.
    public void worksFor(String address) {
        host = address;
    }

    /// A broker has confirmed that this client does the broker's own work.
    public void worksForNode() {
        isOfNode = true;
    }

    boolean isOfNode() {
        return isOfNode;
    }

    /// The client has been allowed a request that only nodes make.
    public void servesCluster() {
        servesCluster = true;
    }

    /// Counts the requests of this connection. A postponed request counts once.
    public long requestNumber() {
        return requestNumber;
    }

    /// Whether as many requests are unanswered as Kafka's producers have in flight at most.
    public boolean isWindowFull() {
        return owed.size() == OWED_FEW;
    }

    /// Returns the one object of this type that another package keeps for the life of this connection.
    public <T> T attachment(Class<T> type, Supplier<T> first) {
        Object known = attachments.get(type);
        return type.cast(known != null ? known : attachments.computeIfAbsent(type, _ -> first.get()));
    }

    /// Leaves the request that is being handled in the read buffer, and starts no later request. The handler must not
    /// have changed anything yet.
    ///
    /// @return a task that has the request handled again, to be run later on this connection's event loop
    public Task postpone() {
        assert isReading : "only a handler postpones its request";
        postponement.request();
        return () -> {
            postponement.wake();
            run(this::resume);
        };
    }

    /// Keeps the bytes of the request that is being handled, until the caller releases the lease.
    ///
    /// @return null if the caller has to copy what it needs
    public Buffers.Lease shareFrame() {
        return frames.share();
    }

    /// Notes which loops own the partitions of the request that is being handled.
    ///
    /// @param owners one bit for each loop, by its index
    public void uses(long owners) {
        int better = affinity.used(owners, loop().index());
        if (better == Affinity.STAY || !migration.mayBegin(lastActiveNanos)) return;
        ClientConnections destination = all.welcoming(better);
        if (destination == null) return;
        migration.begin(destination);
        departSoon();
    }

    /// Replaces what moves with this connection.
    public void carries(Luggage it) {
        luggage = it;
    }

    /// Returns to the loop that accepted the connection.
    void goBack() {
        migration.sendBack(first, clock.nowNanos());
        departSoon();
    }

    private void departSoon() {
        if (!migration.isDraining()) return;
        migration.schedule();
        loop().atTurnEnd(task(this::depart));
    }

    private void depart() {
        if (isClosed() || !owed.isEmpty() || leaving.count() > 0) {
            migration.keepDraining();
            return;
        }
        ClientConnections to = migration.finish();
        // A mute and the tasks for the end of the connection belong to this loop.
        boolean isTied = lifecycle == Lifecycle.CLOSING || resumption.isScheduled() || mute.isOn()
                || whenClosed != null && !whenClosed.isEmpty();
        if (isTied || !connection.canMove()) {
            resume();
            return;
        }
        Task unpack = luggage == null ? () -> {} : luggage.pack(loop(), to.loop());
        all.departed(this);
        all = to;
        frames.takeFrom(to.loop().buffers());
        connection.moveTo(to.loop(), task(() -> {
            unpack.run();
            all.arrived(this);
            if (heldBack) resume();
            else afterReading();
        }));
    }

    ResponseMemory memory() {
        return all.memory();
    }

    ClientConnections first() {
        return first;
    }

    public long openedNanos() {
        return openedNanos;
    }

    BoundListener listener() {
        return listener;
    }

    public Software software() {
        return software;
    }

    public void software(Software software) {
        this.software = software;
    }

    /// Whether the client has said, in ApiVersions, that it replaces a closed connection at once.
    public boolean reconnectsAtOnce() {
        return reconnectsAtOnce;
    }

    public void reconnectsAtOnce(boolean isSo) {
        reconnectsAtOnce = isSo;
    }

    /// Whose connection this is: nobody's in particular until a certificate or a log-in has said.
    public Principal principal() {
        return principal;
    }

    /// Who the client has proved to be. On the connection's loop, and before any request that needs a right.
    public void principal(Principal principal) {
        this.principal = principal;
    }

    public boolean isIn() {
        return session.isAuthenticated();
    }

    /// The client has logged in, and may ask for anything while its credential stands.
    ///
    /// @param lifetimeMs when it has to log in again in any case; 0 for never
    public void letIn(Principal principal, Credential credential, long lifetimeMs) {
        this.principal = principal;
        this.credential = credential;
        all.counts().authenticated(this, true);
        if (lifetimeMs == 0) session.authenticatedPermanently();
        else session.authenticatedUntil(clock.nanosIn(lifetimeMs));
        frames.frameBytesMax(all.limits().frameBytesMax());
    }

    /// Begins a [Dismissal] if the credential was replaced.
    ///
    /// @return whether [#goOnDismissing] is due from now on
    boolean isDismissed(long nowNanos) {
        if (!dismissal.hasBegun() && credential.standing() == Standing.REPLACED && !isSparedAsNode()) {
            dismissal.begin(nowNanos, clock.wallMs(), all.nodeId());
        }
        return dismissal.hasBegun() && !isClosed();
    }

    /// Nodes get a new password only by their restart, and replication must go on until then. Every super user can act
    /// as a node, so that alone is not enough.
    private boolean isSparedAsNode() {
        return (isOfNode || servesCluster || onlyProbes) && (listener.controller() || credential.mayBeOfNode());
    }

    void goOnDismissing(long nowNanos) {
        boolean owesOthers = othersOwed > 0 || owed.isEmpty() && connection.unsentBytes() > 0;
        boolean wasHalfClosed = dismissal.isHalfClosed();
        Dismissal.Phase phase = dismissal.advance(nowNanos, new Dismissal.Traffic(!owed.isEmpty(), owesOthers));
        if (!wasHalfClosed && phase.compareTo(Dismissal.Phase.HALF_CLOSED) >= 0) all.refused(this, replaced());
        if (phase == Dismissal.Phase.OVER) {
            close();
        } else if (!wasHalfClosed && dismissal.isHalfClosed()) {
            connection.endOutput();
            resume();
        }
    }

    private String replaced() {
        return "the credential of " + principal + " was stored anew or has expired, so the client must log in again";
    }

    /// Whether a queue's worker may get more jobs on this connection.
    public boolean takesJobs() {
        return !dismissal.hasBegun();
    }

    /// A queue's worker has got jobs, which are locked for so long.
    public void holdsJobsFor(long lockMs) {
        dismissal.holdsJobsUntil(clock.nanosIn(lockMs));
    }

    /// A queue's worker acknowledges jobs.
    public void acknowledgesJobs() {
        dismissal.acknowledgesJobs();
    }

    /// A queue's worker has asked for more jobs, and got none.
    public void gotNoJobs() {
        dismissal.gotNoJobs();
    }

    private String goneCredential() {
        return credential.standing() != Standing.GONE ? null
                : "the credential of " + principal + " is no longer valid";
    }

    /// Answers late, so that guessing takes long, and closes the connection.
    public void turnAway(Responder responder, Responder.Body answer, long delayMs, String why) {
        all.counts().authenticated(this, false);
        beginClosing();
        loop().at(clock.nanosIn(delayMs), () -> {
            if (isClosed()) return;
            all.refused(this, why);
            responder.send(answer);
            connection.closeAfterSending();
        });
    }

    /// As above for those who would not understand an answer.
    public void turnAway(long delayMs, String why) {
        all.counts().authenticated(this, false);
        beginClosing();
        loop().at(clock.nanosIn(delayMs), () -> {
            if (isClosed()) return;
            all.refused(this, why);
            connection.close();
        });
    }

    /// Answers a proof that came without a header.
    public void sendBare(byte[] answer) {
        connection.send(ByteBuffer.allocate(Integer.BYTES + answer.length).putInt(answer.length).put(answer).flip());
    }

    @Override
    public void onOpen(Connection it) {
        connection = it;
        openedNanos = clock.nowNanos();
        lastActiveNanos = openedNanos;
        migration = new LoopMigration(openedNanos);
        all.opened(this);
        try {
            principal = listener.authentication().recognized(it);
            credential = listener.authentication().certificate(it);
        } catch (Malformed nameless) {
            all.refused(this, nameless.getMessage());
            beginClosing();
            close();
        }
    }

    /// @return null without TLS
    public SSLSession tlsSession() {
        return connection.tlsSession();
    }

    @Override
    public ByteBuffer readInto(Connection it) {
        return frames.readInto();
    }

    @Override
    public void onBytes(Connection it, ByteBuffer borrowed) {
        lastActiveNanos = clock.nowNanos();
        read(borrowed);
    }

    /// @param borrowed new bytes; null to go on with those that were held back
    private void read(ByteBuffer borrowed) {
        isReading = true;
        try {
            if (borrowed == null) frames.resume();
            else frames.bytes(borrowed);
            afterReading();
        } catch (Malformed malformed) {
            all.refused(this, malformed.getMessage());
            close();
        } finally {
            isReading = false;
            if (paying != null) payFrom(clock.nowNanos(), null);
        }
    }

    private void payFrom(long nowNanos, Bill next) {
        if (paying != null) paying.worked(nowNanos - payingSinceNanos);
        paying = next;
        payingSinceNanos = nowNanos;
    }

    boolean isReading() {
        return isReading;
    }

    /// Starts no request for a while, and then runs `why`.
    public void mute(int ms, Task why) {
        mute.until(clock.nanosIn(ms), why, loop());
    }

    private void unmuted() {
        lastActiveNanos = clock.nowNanos();
        if (heldBack) resume();
        else afterReading();
    }

    private void afterReading() {
        if (isClosed()) return;
        allBegun();
        // A request that cannot start yet gets no memory: it would hold it for as long as its client is throttled.
        heldBack |= frames.holdsBytes() && (othersOwed > 0 || leaving.holdsRequestsBack(all.memory()));
        // A muted connection is read until something comes, so that the end of one that obeys is noticed.
        // So is one that is being turned away: no frame of it is taken, and more would find no room.
        boolean waits = heldBack || (mute.isOn() || lifecycle == Lifecycle.CLOSING) && frames.holdsBytes();
        if (waits || !frames.holdsBytes()) partialRequest = PartialRequest.NONE;
        else partialRequest = frames.makeRoom() ? PartialRequest.AWAITS_BYTES : PartialRequest.AWAITS_MEMORY;
        connection.pauseReading(waits || isStarved());
        if (isStarved()) all.starved(this);
    }

    @Override
    public boolean awaitsRestOfMessage() {
        return partialRequest == PartialRequest.AWAITS_BYTES;
    }

    private boolean isStarved() {
        return partialRequest == PartialRequest.AWAITS_MEMORY;
    }

    /// Of what was read just now all has been handled; what is not answered yet waits for others.
    private void allBegun() {
        if (owed.isEmpty() || owed.peekLast().isBegun()) return;
        long now = clock.nowNanos();
        for (PendingResponse each : owed) each.begun(now);
    }

    /// Asked again when buffers may have come back.
    void retryStarved() {
        if (isClosed() || !isStarved()) return;
        afterReading();
        if (!isStarved()) lastActiveNanos = clock.nowNanos();
    }

    @Override
    public void onSent(Connection it) {
        lastActiveNanos = clock.nowNanos();
        leaving.allSent(lastActiveNanos);
        if (migration.isUnderWay()) departSoon();
        else resume();
    }

    /// Whether nothing is under way.
    boolean isSilent() {
        return !isClosed() && owed.isEmpty() && partialRequest == PartialRequest.NONE && !heldBack
                && connection.unsentBytes() == 0;
    }

    /// Whether a request was read that has to wait for the answer to an earlier one.
    boolean isHeldBack() {
        return heldBack;
    }

    int leavingCount() {
        return leaving.count();
    }

    long lastActiveNanos() {
        return lastActiveNanos;
    }

    /// Why the connection should go, if its credential is gone, or nothing was heard or owed for too long; null while
    /// it may stay. Asked again and again, which is how a client that reads slowly is noticed.
    String overdue(long nowNanos, Limits limits) {
        if (goneCredential() instanceof String why) return why;
        long unsent = connection.unsentBytes();
        if (leaving.hasMoved(unsent)) lastActiveNanos = nowNanos;
        long silentNanos = nowNanos - lastActiveNanos;
        boolean stallsOthers = silentNanos > Limits.STALLED_NANOS_MAX && all.memory().isShort();
        if (partialRequest != PartialRequest.NONE
                && (silentNanos > limits.halfFrameNanosMax() || stallsOthers && !isStarved())) {
            return "the client sent only part of a request before the timeout";
        }
        if (owed.isEmpty() && limits.isIdle(silentNanos, mute.isOn())) return "idle";
        if (session.awaitsAuthentication() && silentNanos > Limits.OUTSIDE_NANOS_MAX) {
            return "the client did not authenticate in time";
        }
        if (unsent > 0 && silentNanos > limits.unreadNanosMax()) return "the client is not reading its responses";
        boolean isInTheWay = unsent > 0 && stallsOthers
                && (leaving.holdsMuch() || connection.chargedBytes() > 0 || frames.holdsBytes());
        return isInTheWay ? "the client is not reading its responses, and the node needs their memory" : null;
    }

    @Override
    public void onClosed(Connection it, Connection.Reason reason) {
        enter(Lifecycle.CLOSED);
        frames.close();
        mute.cancel();
        for (PendingResponse each : owed) each.drop();
        owed.clear();
        leaving.drop();
        presence.end();
        all.closed(this);
        if (whenClosed != null) whenClosed.values().forEach(Task::run);
    }

    /// Runs `task` when this is closed, in place of what was to be done for `what` so far. Null cancels that.
    public void whenClosed(Object what, Task task) {
        if (whenClosed == null) whenClosed = new LinkedHashMap<>();
        whenClosed.compute(what, (_, _) -> task);
    }

    public void close() {
        if (!isClosed()) connection.close();
    }

    /// @param loop where the connection was last known to be. It may have moved on, once its request was answered.
    void closeFromAnyLoop(Loop loop) {
        if (!loop.isCurrent()) {
            loop.insist(() -> closeFromAnyLoop(loop));
        } else if (loop() == loop) {
            beginClosing();
            close();
        }
    }

    @Override
    public void failed(Throwable bug) {
        report(bug);
        closeFromAnyLoop(loop());
    }

    void report(Throwable bug) {
        all.report("connection of " + peer, bug);
    }

    public Presence presence() {
        return presence;
    }

    public boolean isClosed() {
        return lifecycle == Lifecycle.CLOSED;
    }

    /// There can be several reasons to close at once, and the client may have gone already.
    private void beginClosing() {
        if (lifecycle == Lifecycle.OPEN) enter(Lifecycle.CLOSING);
    }

    private void enter(Lifecycle next) {
        assert lifecycle.compareTo(next) < 0 : lifecycle + " to " + next;
        lifecycle = next;
    }

    /// Offered one whole frame; takes it unless an earlier request must be answered first.
    private boolean take(ByteBuffer frame) {
        if (lifecycle != Lifecycle.OPEN) return false;
        if (postponement.holdsRequest()) return takeAgain(frame);
        boolean isBare = session.awaitsBareProof();
        heldBack = migration.isUnderWay() || mute.isOn() || (isBare ? !owed.isEmpty() : !mayStart(frame));
        if (heldBack) return false;
        if (isBare) {
            byte[] proof = new byte[frame.remaining()];
            frame.get(proof);
            session.login().handleBare(proof);
            return true;
        }
        int bytes = FrameReader.SIZE_BYTES + frame.remaining();
        Request request = RequestHeaders.read(this, frame, clock.nowNanos());
        if (!session.awaitsAuthentication()) request.bill(all.bills().open(request, bytes));
        if (request.bill() != paying) payFrom(request.arrivedNanos(), request.bill());
        var mine = new PendingResponse(request, all, clock);
        owed.addLast(mine);
        if (mine.holdsOthers()) othersOwed++;
        requestNumber++;
        requestBytes = bytes;
        return handle(request, mine, bytes - FrameReader.SIZE_BYTES - frame.remaining());
    }

    private boolean takeAgain(ByteBuffer frame) {
        heldBack = !postponement.isDue();
        if (heldBack) return false;
        Postponement.Parked it = postponement.take();
        it.request().body(frame.position(frame.position() + it.headerBytes()));
        if (it.request().bill() != paying) payFrom(clock.nowNanos(), it.request().bill());
        return handle(it.request(), it.response(), it.headerBytes());
    }

    /// @return false if the handler has postponed the request
    private boolean handle(Request request, PendingResponse response, int headerBytes) {
        dispatch(request, response);
        if (postponement.isRequested()) {
            postponement.park(new Postponement.Parked(request, response, headerBytes));
            heldBack = true;
            return false;
        }
        response.meters().bytes.add(requestBytes);
        response.meters().came(request.version(), Math.max(0, request.arrivedNanos() - lastActiveNanos));
        return true;
    }

    private void dispatch(Request request, Responder responder) {
        dismissal.served(request.api());
        if (dismissal.isHalfClosed() && !isWriteWithoutResponse(request)) {
            responder.nothing();
        } else if (session.intercepts(request.api())) {
            session.login().handle(request, responder);
        } else if (goneCredential() instanceof String why) {
            responder.close(why);
        } else if (!hasGrace(request.api()) && credential.standing() == Standing.REPLACED) {
            responder.close(replaced());
        } else if (session.expires() && clock.nowNanos() > session.expiryNanos()) {
            all.counts().expired(this);
            responder.close("the SASL session expired, and the client did not re-authenticate");
        } else {
            if (session.expires()) request.sessionEnds(session.expiryNanos());
            onlyProbes &= request.api() == Api.API_VERSIONS;
            all.apis().handle(request, responder);
        }
    }

    /// Whether a replaced credential is still good for this request. A connection that was spared as a probe must not
    /// turn into another kind, perhaps days later.
    private boolean hasGrace(Api api) {
        return onlyProbes ? api == Api.API_VERSIONS : !WITH_TOKEN_SECRETS.contains(api);
    }

    private static boolean isWriteWithoutResponse(Request request) {
        return request.api() == Api.PRODUCE && ProduceRequest.read(request.reader(), request.version()).acks() == 0;
    }

    private boolean mayStart(ByteBuffer frame) {
        if (dismissal.hasBegun() && frame.remaining() >= Short.BYTES
                && !dismissal.admits(frame.getShort(frame.position()))) return false;
        if (leaving.holdsRequestsBack(all.memory())) return false;
        if (owed.isEmpty()) return connection.unsentBytes() <= UNSENT_BYTES_MAX;
        return othersOwed == 0
                && (owed.size() < OWED_FEW || owed.size() < OWED_MAX && !all.memory().isShort())
                && frame.remaining() >= Short.BYTES
                && frame.getShort(frame.position()) == Api.PRODUCE.key();
    }

    private void resume() {
        if (isClosed() || !heldBack) return;
        heldBack = false;
        read(null);
    }

    /// Sends what is answered at the head of the queue.
    void flush(long nowNanos) {
        PendingResponse head;
        while ((head = owed.peekFirst()) != null && head.isAnswered()) {
            owed.pollFirst();
            if (head.holdsOthers()) othersOwed--;
            if (head.leave(connection, nowNanos)) leaving.add(head);
            else connection.acknowledge();
            if (head.closeWhy() == null) continue;
            all.refused(this, head.closeWhy());
            beginClosing();
            connection.closeAfterSending();
        }
        departSoon();
        // Not from within the handler of a frame: that loop goes on by itself.
        if (heldBack && !migration.isUnderWay()) resumption.schedule(loop());
    }
}
