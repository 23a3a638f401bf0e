package moldau.base.tls;

import java.nio.ByteBuffer;
import java.security.Principal;
import java.util.function.Supplier;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLEngineResult;
import javax.net.ssl.SSLEngineResult.HandshakeStatus;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLPeerUnverifiedException;
import javax.net.ssl.SSLSession;
import moldau.base.Buffers;
import moldau.base.Disk;
import moldau.base.Endpoint;
import moldau.base.Loop;
import moldau.base.MemoryShare;
import moldau.base.Network.Connection;
import moldau.base.Task;
import moldau.base.TurnEndTask;

/// One TLS connection on its event loop. It wraps the TCP connection `below`, which carries the encrypted records.
///
/// ```text
///   CONNECTING ──► HANDSHAKING ──► OPEN ──► CLOSING
///        └──────────────┴───────────┴──────────┴──► CLOSED
/// ```
final class TlsConnection implements Connection, Connection.Events {
    /// The read buffer after the handshake, which holds several TLS records.
    private static final int READ_BYTES = 64 * 1024;
    /// How much is read, encrypted and passed to the socket in one step, so that it stays in the CPU's caches.
    private static final int PIECE_BYTES = 4 * Sealed.PLAIN_BYTES;
    /// The limit of encrypted bytes that wait for the socket. No more is encrypted until they have been sent.
    private static final int SEALED_BYTES_MAX = 256 * 1024;
    /// How much is encrypted ahead for a client when the memory for responses is used up. This minimum is not charged.
    private static final int SEALED_BYTES_MIN = 8 * 1024;
    /// One client takes at most one part in this many of the free response memory, so that stalled clients cannot use
    /// all of it.
    private static final int ROOM_PARTS = 16;
    /// The handshake timeout, which keeps connections with unfinished handshakes from piling up.
    private static final long HANDSHAKE_NANOS_MAX = 30_000_000_000L;
    /// How long to wait for the peer to close the connection after this side has sent its closing alert.
    private static final long CLOSE_TIMEOUT_NANOS = 2_000_000_000L;
    /// How long a peer that has sent `close_notify` may take to read the remaining records. No other timeout applies by
    /// then.
    private static final long LINGER_NANOS_MAX = 15_000_000_000L;
    /// The content type of a TLS handshake record, which is the first byte that a TLS peer sends.
    private static final byte HANDSHAKE = 22;
    private static final byte ALERT = 21;
    private static final ByteBuffer NOTHING = ByteBuffer.allocate(0);

    private final TlsNetwork network;
    private final Supplier<SSLEngine> engines;
    private final Above above;
    private final Unsealed unsealed = new Unsealed();
    private final TurnEndTask sealing = new TurnEndTask(this::sealNow);
    private final TurnEndTask resumption = new TurnEndTask(this::continueReading);
    private State state = State.CONNECTING;
    private Input input = Input.UNCHECKED;
    private EngineUse engineUse = EngineUse.IDLE;
    private Connection below;
    private Loop loop;
    private SSLEngine engine;
    /// Null unless the handshake has succeeded.
    private Events user;
    private Loop.Timer timer;
    /// The received bytes that are still encrypted (`sealed`), and those decrypted but not yet delivered (`opened`).
    private Pool sealed;
    private Pool opened;
    private Sealed leaving;
    private String certifiedName = "";
    private String failureReason = "";
    private boolean paused;
    private boolean isSentCallbackPending;
    /// Whether the connection is outgoing or comes from a node. There are few such connections, so their buffers are
    /// not charged to the response memory.
    private boolean isPreferred;
    private long chargedBytes;

    private enum State {
        /// The TCP connection is not open yet.
        CONNECTING,
        HANDSHAKING,
        OPEN,
        /// What is queued is still sent, and what arrives is dropped.
        CLOSING,
        /// The TCP connection may stay open a little longer, so that the peer can read the last records.
        CLOSED;

        boolean mayFollow(State origin) {
            return switch (this) {
                case CONNECTING -> false;
                case HANDSHAKING -> origin == CONNECTING;
                case OPEN -> origin == HANDSHAKING;
                case CLOSING -> origin == OPEN;
                case CLOSED -> origin != CLOSED;
            };
        }
    }

    /// What the peer has sent so far.
    private enum Input {
        /// Nothing has shown yet that the peer speaks TLS.
        UNCHECKED,
        RECORDS,
        /// The peer has sent `close_notify`. The user may not have taken all that came before it.
        ENDED
    }

    /// Who drives the `SSLEngine`.
    private enum EngineUse {
        IDLE,
        /// [#advance] is running, and must not be entered again from the user's callbacks.
        ADVANCING,
        /// A worker thread runs the engine's delegated tasks.
        DELEGATED
    }

    /// Receives the result of the handshake.
    interface Above {
        /// Called when the handshake has succeeded.
        ///
        /// @return the callbacks of the connection's user, or null to close the connection
        Events safe();

        /// Called when the connection has ended before the handshake succeeded.
        void unsafe(Connection it, Reason reason);
    }

    TlsConnection(TlsNetwork network, Supplier<SSLEngine> engines, Above above) {
        this.network = network;
        this.engines = engines;
        this.above = above;
    }

    private void enter(State next) {
        assert next.mayFollow(state) : state + " to " + next;
        state = next;
    }

    private void transition(Input from, Input to) {
        assert input == from : input + " to " + to;
        input = to;
    }

    private void transition(EngineUse from, EngineUse to) {
        assert engineUse == from : engineUse + " to " + to;
        engineUse = to;
    }

    private boolean isClosed() {
        return state == State.CLOSED;
    }

    private boolean isClosingOrClosed() {
        return state == State.CLOSING || state == State.CLOSED;
    }

    /// Sets the TCP connection of an outgoing connection early, so that it can be closed while it is still connecting.
    void below(Connection below) {
        this.below = below;
    }

    @Override
    public void onOpen(Connection it) {
        below = it;
        loop = it.loop();
        if (isClosed()) return;
        enter(State.HANDSHAKING);
        sealed = new Pool(loop.buffers());
        opened = new Pool(loop.buffers());
        timer = loop.at(network.clock().nowNanos() + HANDSHAKE_NANOS_MAX, this::tooSlow);
        try {
            engine = engines.get();
            leaving = new Sealed(engine, it, network.record(loop));
            isPreferred = engine.getUseClientMode();
            engine.beginHandshake();
            advance();
        } catch (SSLException | IllegalStateException | IllegalArgumentException e) {
            fail(Reasons.of(e));
        }
    }

    private void tooSlow() {
        failureReason = "no TLS handshake within " + HANDSHAKE_NANOS_MAX / 1_000_000_000L + " s";
        end(Reason.TIMED_OUT, true);
    }

    @Override
    public ByteBuffer readInto(Connection it) {
        if (isClosed()) return null;
        return sealed.orNew(state == State.HANDSHAKING ? Sealed.RECORD_BYTES : READ_BYTES);
    }

    @Override
    public void onBytes(Connection it, ByteBuffer borrowed) {
        if (input == Input.ENDED) sealed.drop();
        else advance();
    }

    /// A read that ends inside a record has most likely left the rest in the socket.
    @Override
    public boolean expectsMoreBytes() {
        return !sealed.isEmpty();
    }

    /// A handshake counts as one message. A client need not hurry, because brokers do not use Nagle's algorithm.
    @Override
    public boolean awaitsRestOfMessage() {
        if (isClosed() || engine == null || engine.getUseClientMode()) return false;
        return user == null || !sealed.isEmpty() || user.awaitsRestOfMessage();
    }

    @Override
    public void acknowledge() {
        if (unsealed.isEmpty()) below.acknowledge();
    }

    /// Drives the `SSLEngine` until it has to wait for the peer, for a worker thread, or for the user to take decrypted
    /// bytes.
    private void advance() {
        if (engineUse != EngineUse.IDLE || state == State.CONNECTING || isClosed()) return;
        transition(EngineUse.IDLE, EngineUse.ADVANCING);
        try {
            boolean goesOn = true;
            while (goesOn && !isClosed()) {
                goesOn = switch (engine.getHandshakeStatus()) {
                    case NEED_TASK -> work();
                    case NEED_WRAP -> sendEngineMessage() > 0;
                    case NEED_UNWRAP, NEED_UNWRAP_AGAIN -> open();
                    case NOT_HANDSHAKING, FINISHED -> state == State.HANDSHAKING ? begin() : open();
                };
            }
        } catch (SSLException e) {
            fail(Reasons.of(e));
        } catch (RuntimeException | Error bug) {
            if (!endsAfter(bug)) throw bug;
        } finally {
            if (engineUse != EngineUse.DELEGATED) transition(EngineUse.ADVANCING, EngineUse.IDLE);
        }
        if (isClosed()) return;
        sealed.tidy();
        if (paused) {
            sealed.trim();
            opened.trim();
        }
        sealAtTurnEnd();
    }

    /// Closes the connection without a TLS alert if the bug can be contained that way, and returns whether it can.
    private boolean endsAfter(Throwable bug) {
        if (!containsBug(bug)) return false;
        if (isClosed()) return true;
        failureReason = "an internal error";
        end(Reason.RESET, false);
        return true;
    }

    private boolean work() {
        transition(EngineUse.ADVANCING, EngineUse.DELEGATED);
        // Nothing empties the read buffer meanwhile, and the end of the connection must not overtake what is in it.
        below.pauseReading(true);
        network.work().run(null, () -> {
            Runnable task;
            while ((task = engine.getDelegatedTask()) != null) task.run();
        }, loop, failure -> {
            transition(EngineUse.DELEGATED, EngineUse.IDLE);
            if (isClosed()) return;
            if (failure != null) fail(Reasons.of(failure));
            else continueReading();
        });
        return false;
    }

    /// Hands the connection to its user after the handshake.
    private boolean begin() throws SSLException {
        timer.cancel();
        certifiedName = subject();
        user = above.safe();
        if (user == null) {
            end(Reason.OURS, false);
            return false;
        }
        enter(State.OPEN);
        user.onOpen(this);
        return true;
    }

    private String subject() {
        try {
            Principal peer = engine.getSession().getPeerPrincipal();
            return peer == null ? "" : peer.getName();
        } catch (SSLPeerUnverifiedException none) {
            return "";
        }
    }

    /// Decrypts the next records.
    ///
    /// @return false if no whole record is left, or reading is paused
    private boolean open() throws SSLException {
        if (state == State.OPEN && paused) return false;
        if (sealed.isEmpty()) {
            deliver();
            return false;
        }
        ByteBuffer in = sealed.orNew(Sealed.RECORD_BYTES).flip();
        if (input == Input.UNCHECKED) {
            if (in.get(0) != HANDSHAKE && in.get(0) != ALERT) {
                throw new SSLException(
                        "it sent data that is not TLS; check that both sides use the same security protocol");
            }
            transition(Input.UNCHECKED, Input.RECORDS);
        }
        // The engine wants room for a record's padding too, and the first record may find the handshake's buffer.
        ByteBuffer out = opened.orNew(state == State.HANDSHAKING ? Sealed.RECORD_BYTES : READ_BYTES);
        SSLEngineResult result;
        try {
            result = state == State.HANDSHAKING ? engine.unwrap(in, out) : unwrapAll(in, out);
        } finally {
            in.compact();
        }
        return switch (result.getStatus()) {
            case OK -> {
                boolean renegotiates = state != State.HANDSHAKING && isHandshaking() && !isNewest()
                        && !engine.isOutboundDone();
                if (renegotiates) throw new SSLException("renegotiation is not allowed");
                yield true;
            }
            case BUFFER_UNDERFLOW -> {
                if (!in.hasRemaining()) throw new SSLException("a record is too large");
                deliver();
                yield false;
            }
            case BUFFER_OVERFLOW -> {
                if (opened.isEmpty()) throw new SSLException("a record is too large");
                deliver();
                yield true;
            }
            case CLOSED -> {
                transition(Input.RECORDS, Input.ENDED);
                endOnceTaken();
                yield false;
            }
        };
    }

    /// Decrypts records until one needs attention, so that the rest of the buffer is not moved after each of them.
    private SSLEngineResult unwrapAll(ByteBuffer in, ByteBuffer out) throws SSLException {
        SSLEngineResult result;
        do {
            result = engine.unwrap(in, out);
        } while (in.hasRemaining() && result.getStatus() == SSLEngineResult.Status.OK
                && result.getHandshakeStatus() == HandshakeStatus.NOT_HANDSHAKING);
        return result;
    }

    /// Ends the connection once all decrypted bytes are delivered. As without TLS, a user that has paused reading sees
    /// the end only after it resumes.
    private void endOnceTaken() {
        deliver();
        if (!isClosed() && !paused) end(Reason.ENDED, true);
    }

    private boolean isHandshaking() {
        HandshakeStatus status = engine.getHandshakeStatus();
        return status != HandshakeStatus.NOT_HANDSHAKING && status != HandshakeStatus.FINISHED;
    }

    /// Whether the protocol is TLS 1.3, in which later handshake messages update keys and are no renegotiation.
    private boolean isNewest() {
        return engine.getSession().getProtocol().equals("TLSv1.3");
    }

    /// Delivers the decrypted bytes to the user, until none are left or reading is paused.
    private void deliver() {
        if (opened.isEmpty()) {
            opened.tidy();
            return;
        }
        ByteBuffer bytes = opened.orNew(Sealed.PLAIN_BYTES).flip();
        while (bytes.hasRemaining() && !paused && !isClosingOrClosed()) {
            ByteBuffer own = user.readInto(this);
            if (own == null) {
                user.onBytes(this, bytes);
                bytes.position(bytes.limit());
            } else {
                int part = Math.min(own.remaining(), bytes.remaining());
                own.put(own.position(), bytes, bytes.position(), part);
                own.position(own.position() + part);
                bytes.position(bytes.position() + part);
                user.onBytes(this, own);
            }
        }
        if (isClosingOrClosed()) bytes.position(bytes.limit());
        bytes.compact();
        opened.tidy();
    }

    @Override
    public void send(ByteBuffer bytes) {
        queue(bytes);
    }

    @Override
    public void send(Buffers.Lease lease) {
        if (isClosingOrClosed()) lease.release();
        else queue(lease);
    }

    @Override
    public void send(Disk.Slice slice) {
        if (isClosingOrClosed()) slice.release();
        else queue(slice);
    }

    private void queue(Object item) {
        if (isClosingOrClosed()) return;
        unsealed.add(item);
        isSentCallbackPending = true;
        sealAtTurnEnd();
    }

    private void sealAtTurnEnd() {
        if (state == State.CLOSING || state == State.OPEN && !unsealed.isEmpty()) sealing.schedule(loop);
    }

    private void sealNow() {
        if (isClosed()) return;
        try {
            if (!unsealed.isEmpty()) sealSome();
        } catch (RuntimeException | Error bug) {
            if (!endsAfter(bug)) throw bug;
        }
        if (state == State.CLOSING && unsealed.isEmpty()) end(null, true);
    }

    private void sealSome() {
        int aheadBytes = isPreferred ? SEALED_BYTES_MAX
                : Math.clamp(responses().readerRoomBytes() / ROOM_PARTS, SEALED_BYTES_MIN, SEALED_BYTES_MAX);
        if (below.unsentBytes() >= aheadBytes) return;
        int size = (int) Math.min(unsealed.bytes(), Math.min(aheadBytes, PIECE_BYTES));
        Buffers.Lease lease = loop.buffers().acquire(size);
        ByteBuffer piece = lease == null ? ByteBuffer.allocate(size) : lease.bytes();
        try {
            while (!unsealed.isEmpty() && below.unsentBytes() < aheadBytes) {
                piece.clear().limit(size);
                unsealed.take(piece);
                piece.flip();
                while (piece.hasRemaining()) leaving.add(piece, isPreferred);
                leaving.send();
            }
        } catch (SSLException | Unsealed.Cut e) {
            fail(Reasons.of(e));
        } finally {
            leaving.send();
            if (lease != null) lease.release();
        }
        if (!isPreferred && !isClosed() && aheadBytes > SEALED_BYTES_MIN && below.unsentBytes() > SEALED_BYTES_MIN) {
            charge(below.unsentBytes());
        }
    }

    private MemoryShare responses() {
        return loop.memoryShares().responses();
    }

    /// Sets the charge on the response memory to the number of encrypted bytes that now wait for the socket.
    private void charge(long bytes) {
        if (bytes > chargedBytes) responses().charge(bytes - chargedBytes);
        else if (bytes < chargedBytes) responses().release(chargedBytes - bytes);
        chargedBytes = bytes;
    }

    @Override
    public long chargedBytes() {
        return chargedBytes;
    }

    @Override
    public void servesNode() {
        isPreferred = true;
        below.servesNode();
    }

    /// Sends the engine's own handshake message or alert.
    ///
    /// @return its size in bytes
    private int sendEngineMessage() throws SSLException {
        int size = leaving.add(NOTHING, isPreferred);
        leaving.send();
        return size;
    }

    @Override
    public void onSent(Connection it) {
        charge(0);
        if (isClosed() || state == State.HANDSHAKING) return;
        if (!unsealed.isEmpty()) {
            sealAtTurnEnd();
        } else if (isSentCallbackPending) {
            isSentCallbackPending = false;
            user.onSent(this);
        }
    }

    @Override
    public long unsentBytes() {
        return unsealed.bytes() + below.unsentBytes();
    }

    @Override
    public String certifiedName() {
        return certifiedName;
    }

    @Override
    public SSLSession tlsSession() {
        return engine.getSession();
    }

    @Override
    public String trouble() {
        return failureReason;
    }

    @Override
    public void pauseReading(boolean paused) {
        if (this.paused == paused || isClosingOrClosed()) return;
        this.paused = paused;
        if (paused) below.pauseReading(true);
        else resumption.schedule(loop);
    }

    @Override
    public boolean canMove() {
        boolean isAtWork = engineUse != EngineUse.IDLE || sealing.isScheduled() || resumption.isScheduled();
        return state == State.OPEN && !isAtWork && unsealed.isEmpty() && below.canMove();
    }

    @Override
    public void moveTo(Loop target, Task arrived) {
        assert canMove() : this;
        paused = true;
        loop = target;
        sealed.takeFrom(target.buffers());
        opened.takeFrom(target.buffers());
        leaving = new Sealed(engine, below, network.record(target));
        below.moveTo(target, arrived);
    }

    /// Resumes reading. Buffered bytes are delivered first, so that the end of the TCP connection cannot overtake them.
    private void continueReading() {
        if (isClosed() || paused) return;
        if (input == Input.ENDED) {
            endOnceTaken();
            return;
        }
        if (!opened.isEmpty()) deliver();
        advance();
        if (!isClosed() && !paused && engineUse != EngineUse.DELEGATED) below.pauseReading(false);
    }

    @Override
    public void close() {
        if (isClosed()) return;
        if (state == State.CONNECTING) {
            enter(State.CLOSED);
            below.close();
            return;
        }
        end(Reason.OURS, unsentBytes() == 0);
    }

    @Override
    public void closeAfterSending() {
        if (isClosingOrClosed()) return;
        enter(State.CLOSING);
        paused = false;
        below.pauseReading(false);
        sealAtTurnEnd();
    }

    @Override
    public void endOutput() {
        assert unsealed.isEmpty() : this;
        if (isClosingOrClosed()) return;
        // Every client answers this alert by closing, so the TCP connection needs no end of its own.
        sendClosingAlert();
    }

    private void fail(String why) {
        if (isClosed()) return;
        failureReason = why;
        end(Reason.UNSAFE, true);
    }

    /// @param reason null for an orderly close after everything was sent
    /// @param inWords whether to send the engine's closing alert to the peer
    private void end(Reason reason, boolean inWords) {
        enter(State.CLOSED);
        if (timer != null) timer.cancel();
        unsealed.clear();
        if (inWords && engine != null) sendClosingAlert();
        if (reason == Reason.ENDED) {
            below.closeAfterSending();
            timer = loop.at(network.clock().nowNanos() + LINGER_NANOS_MAX, below::close);
        } else if (inWords) {
            // Closing a socket with unread bytes, such as a late session ticket, resets the connection, and the peer
            // would lose what it has not read yet.
            below.pauseReading(false);
            timer = loop.at(network.clock().nowNanos() + CLOSE_TIMEOUT_NANOS, below::close);
        } else {
            below.close();
        }
        Reason said = reason == null ? Reason.OURS : reason;
        loop.atTurnEnd(() -> closed(said));
    }

    private void sendClosingAlert() {
        engine.closeOutbound();
        try {
            while (engineUse != EngineUse.DELEGATED && engine.getHandshakeStatus() == HandshakeStatus.NEED_WRAP) {
                if (sendEngineMessage() == 0) return;
            }
        } catch (SSLException e) {
            // The engine cannot produce an alert, so the connection closes without one.
        }
    }

    private void closed(Reason reason) {
        sealed.drop();
        opened.drop();
        if (user == null) above.unsafe(this, reason);
        else user.onClosed(this, reason);
    }

    @Override
    public void onClosed(Connection it, Reason reason) {
        if (loop == null) {
            if (!isClosed()) enter(State.CLOSED);
            below = it; // A caller that connects from another thread may not have set this yet.
            if (reason == Reason.NOT_LOCATED) failureReason = it.trouble();
            above.unsafe(this, reason);
            return;
        }
        timer.cancel();
        charge(0);
        if (isClosed()) return;
        enter(State.CLOSED);
        unsealed.clear();
        if (user == null && failureReason.isEmpty()) {
            failureReason = "the connection was closed during the TLS handshake";
        }
        closed(reason);
    }

    @Override
    public boolean containsBug(Throwable bug) {
        return user == null ? network.containsBug(bug) : user.containsBug(bug);
    }

    @Override
    public Loop loop() {
        return below.loop();
    }

    @Override
    public Endpoint peer() {
        return below.peer();
    }

    @Override
    public Endpoint local() {
        return below.local();
    }

    @Override
    public String toString() {
        return "TLS " + below;
    }
}
