package moldau.base.tls;

import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import moldau.base.Clock;
import moldau.base.Endpoint;
import moldau.base.Loop;
import moldau.base.Network;
import moldau.base.Work;

/// Wraps another network in TLS. A connection is announced only after its handshake. If that fails, an incoming
/// connection is never accepted, and an outgoing one is closed with [Connection.Reason#UNSAFE].
public final class TlsNetwork implements Network {
    private final Network plain;
    private final Clock clock;
    private final Work work;
    private final TlsEngines engines;
    private final Failed failed;
    private final Map<Loop, ByteBuffer> records = new ConcurrentHashMap<>();

    /// The callback for failed handshakes of incoming connections. It runs on the connection's event loop.
    public interface Failed {
        void handshakeFailed(Endpoint peer, String why);

        /// A bug has struck in a handshake, in either direction.
        ///
        /// @return whether it costs only that connection; if not, the bug escapes its event loop
        default boolean containsBug(Throwable bug) {
            return false;
        }
    }

    /// @param work runs the CPU-heavy steps of handshakes
    public TlsNetwork(Network plain, Clock clock, Work work, TlsEngines engines, Failed failed) {
        this.plain = plain;
        this.clock = clock;
        this.work = work;
        this.engines = engines;
        this.failed = failed;
    }

    Clock clock() {
        return clock;
    }

    boolean containsBug(Throwable bug) {
        return failed.containsBug(bug);
    }

    Work work() {
        return work;
    }

    /// Returns the scratch buffer for TLS records that all connections of an event loop share.
    ByteBuffer record(Loop loop) {
        return records.computeIfAbsent(loop, _ -> ByteBuffer.allocate(Sealed.RECORD_BYTES));
    }

    @Override
    public Network receiving(int bytes) {
        return new TlsNetwork(plain.receiving(bytes), clock, work, engines, failed);
    }

    @Override
    public List<String> addresses(String host) {
        return plain.addresses(host);
    }

    @Override
    public Listener listen(Endpoint at, Loop[] loops, Accept accept) {
        return listen(at, loops, SocketBuffers.SYSTEM, accept);
    }

    @Override
    public Listener listen(Endpoint at, Loop[] loops, SocketBuffers buffers, Accept accept) {
        return plain.listen(at, loops, buffers, new Accept() {
            @Override
            public long pauseNanos() {
                return accept.pauseNanos();
            }

            @Override
            public boolean admits(Endpoint peer) {
                return accept.admits(peer);
            }

            @Override
            public long lingerNanos(Endpoint peer) {
                return accept.lingerNanos(peer);
            }

            @Override
            public void lost(Endpoint peer) {
                accept.lost(peer);
            }

            @Override
            public Connection.Events accepted(Endpoint peer) {
                return new TlsConnection(
                        TlsNetwork.this, () -> engines.accepting(peer), new PendingAccept(accept, peer));
            }
        });
    }

    /// An incoming connection, which is passed to the listener only after its handshake has succeeded.
    private final class PendingAccept implements TlsConnection.Above {
        private final Accept accept;
        private final Endpoint peer;

        PendingAccept(Accept accept, Endpoint peer) {
            this.accept = accept;
            this.peer = peer;
        }

        @Override
        public Connection.Events safe() {
            return accept.accepted(peer);
        }

        @Override
        public void unsafe(Connection it, Connection.Reason reason) {
            accept.lost(peer);
            if (reason == Connection.Reason.UNSAFE) failed.handshakeFailed(peer, it.trouble());
        }
    }

    @Override
    public Connection connect(Endpoint to, Loop loop, Connection.Events events) {
        var connection = new TlsConnection(this, () -> engines.connecting(to), new TlsConnection.Above() {
            @Override
            public Connection.Events safe() {
                return events;
            }

            @Override
            public void unsafe(Connection it, Connection.Reason reason) {
                events.onClosed(it, reason);
            }
        });
        connection.below(plain.connect(to, loop, connection));
        return connection;
    }
}
