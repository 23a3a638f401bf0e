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

/// One encrypted connection on its loop, between the one below, which carries sealed records, and
/// whoever uses it.
///
/// ```text
///   CONNECTING ──► HANDSHAKING ──► OPEN ──► CLOSING
///        └──────────────┴───────────┴──────────┴──► CLOSED
/// ```
final class TlsConnection implements Connection, Connection.Events {
    /// More than one record at a time is worth a larger buffer once somebody is known.
    private static final int READ_BYTES = 64 * 1024;
    /// As much is read, encrypted and handed on at a time, while it is in the processor's caches.
    private static final int PIECE_BYTES = 4 * Sealed.PLAIN_BYTES;
    /// Sealed bytes that wait for the socket; the rest stays where it is until they have left.
    private static final int SEALED_BYTES_MAX = 256 * 1024;
    /// What a client gets at a time when the node's memory for readers is used up. It is not charged.
    private static final int SEALED_BYTES_MIN = 8 * 1024;
    /// One client takes at most this part of what readers have left, so that many who stop reading still leave some.
    private static final int ROOM_PARTS = 16;
    /// A handshake has this long, so that half-way clients do not pile up.
    private static final long HANDSHAKE_NANOS_MAX = 30_000_000_000L;
    /// The other end closes when it has read our last words; who does not is not waited for.
    private static final long FAREWELL_NANOS_MAX = 2_000_000_000L;
    /// A peer that has said goodbye has this long to read what is sealed. Nobody above watches it any more.
    private static final long LINGER_NANOS_MAX = 15_000_000_000L;
    /// The first byte of what anybody says first.
    private static final byte HANDSHAKE = 22;
    private static final byte ALERT = 21;
    private static final ByteBuffer NOTHING = ByteBuffer.allocate(0);

    private final TlsNetwork network;
    private final Supplier<SSLEngine> engines;
    private final Above above;
    private final Unsealed unsealed = new Unsealed();
    private final TurnEndTask sealing = new TurnEndTask(this::sealNow);
    private final TurnEndTask resumption = new TurnEndTask(this::goOn);
    private State state = State.CONNECTING;
    private Input input = Input.UNCHECKED;
    private EngineUse engineUse = EngineUse.IDLE;
    private Connection below;
    private Loop loop;
    private SSLEngine engine;
    /// Null unless the handshake has succeeded.
    private Events user;
    private Loop.Timer timer;
    /// What came and is not opened, and what was opened and not taken.
    private Pool sealed;
    private Pool opened;
    private Sealed leaving;
    private String certifiedName = "";
    private String trouble = "";
    private boolean paused;
    private boolean owesSent;
    /// Whether we have connected, or the peer is a node: there are few of these, so their records are not charged.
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

    /// Who is told what becomes of a connection.
    interface Above {
        /// The handshake is done.
        ///
        /// @return who uses the connection; null closes it
        Events safe();

        /// It ended before that.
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

    /// Known from the beginning where we connect, so that it can be given up before it is open.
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
        trouble = "no TLS handshake within " + HANDSHAKE_NANOS_MAX / 1_000_000_000L + " s";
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

    /// Does what the engine wants next until it needs the peer, a worker, or somebody above to take
    /// what was opened.
    private void advance() {
        if (engineUse != EngineUse.IDLE || state == State.CONNECTING || isClosed()) return;
        transition(EngineUse.IDLE, EngineUse.ADVANCING);
        try {
            boolean goesOn = true;
            while (goesOn && !isClosed()) {
                goesOn = switch (engine.getHandshakeStatus()) {
                    case NEED_TASK -> work();
                    case NEED_WRAP -> say() > 0;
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

    /// Closes the connection if that is all that a bug costs. The engine is not asked for last words.
    private boolean endsAfter(Throwable bug) {
        if (!containsBug(bug)) return false;
        if (isClosed()) return true;
        trouble = "an internal error";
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
            else goOn();
        });
        return false;
    }

    /// The handshake is done.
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
    /// @return false if there is none, or nobody takes what it holds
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
                boolean renegotiates = state != State.HANDSHAKING && isHandshaking() && !isNewest();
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

    /// As without TLS, who has paused hears of the end only when it reads on and has had all that came before.
    private void endOnceTaken() {
        deliver();
        if (!isClosed() && !paused) end(Reason.ENDED, true);
    }

    private boolean isHandshaking() {
        HandshakeStatus status = engine.getHandshakeStatus();
        return status != HandshakeStatus.NOT_HANDSHAKING && status != HandshakeStatus.FINISHED;
    }

    /// Since version 1.3 keys change without a new handshake.
    private boolean isNewest() {
        return engine.getSession().getProtocol().equals("TLSv1.3");
    }

    /// Hands on what was opened, as far as it is taken: all, or until reading is paused.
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
        owesSent = true;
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

    /// So many sealed bytes wait for the socket now.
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
    }

    /// Says what the engine has to say itself.
    ///
    /// @return how much that was
    private int say() throws SSLException {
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
        } else if (owesSent) {
            owesSent = false;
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
        return trouble;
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

    /// What waits here goes first: the end of the connection below must not overtake it.
    private void goOn() {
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

    private void fail(String why) {
        if (isClosed()) return;
        trouble = why;
        end(Reason.UNSAFE, true);
    }

    /// @param reason null: all was sent, and the connection below says when it is closed
    /// @param inWords whether the peer is told, by an alert that the engine has ready
    private void end(Reason reason, boolean inWords) {
        enter(State.CLOSED);
        if (timer != null) timer.cancel();
        unsealed.clear();
        if (inWords && engine != null) sayGoodbye();
        if (reason == Reason.ENDED) {
            below.closeAfterSending();
            timer = loop.at(network.clock().nowNanos() + LINGER_NANOS_MAX, below::close);
        } else if (inWords) {
            // Closed with bytes unread, such as a late ticket of the session, the system would reset the
            // connection, and the other end lose what it has not read yet.
            below.pauseReading(false);
            timer = loop.at(network.clock().nowNanos() + FAREWELL_NANOS_MAX, below::close);
        } else {
            below.close();
        }
        Reason said = reason == null ? Reason.OURS : reason;
        loop.atTurnEnd(() -> closed(said));
    }

    private void sayGoodbye() {
        engine.closeOutbound();
        try {
            while (engineUse != EngineUse.DELEGATED && engine.getHandshakeStatus() == HandshakeStatus.NEED_WRAP) {
                if (say() == 0) return;
            }
        } catch (SSLException e) {
            // It has nothing more to say.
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
            below = it; // who connects from another thread may not have been told yet
            above.unsafe(this, reason);
            return;
        }
        timer.cancel();
        charge(0);
        if (isClosed()) return;
        enter(State.CLOSED);
        unsealed.clear();
        if (user == null && trouble.isEmpty()) trouble = "the connection was closed during the TLS handshake";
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
