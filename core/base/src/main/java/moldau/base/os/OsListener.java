package moldau.base.os;

import java.io.IOException;
import java.net.StandardSocketOptions;
import java.nio.channels.SelectionKey;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import moldau.base.Endpoint;
import moldau.base.Loop;
import moldau.base.Network;

/// A listening socket. The first loop accepts and deals the connections out in turn.
final class OsListener implements Network.Listener, OsLoop.Ready {
    private static final int ACCEPTS_PER_TURN = 64;
    /// Out of file descriptors or memory: try again after this long.
    private static final long PAUSE_NANOS = 100_000_000;
    /// Each holds a file descriptor; further ones are closed at once.
    private static final int LINGERING_MAX = 64;

    private final ServerSocketChannel channel;
    private final Endpoint endpoint;
    private final Loop[] loops;
    private final Network.SocketBuffers buffers;
    private final Network.Accept accept;
    private final OsLoop home;
    private final Set<SocketChannel> lingering = ConcurrentHashMap.newKeySet();
    private SelectionKey key;
    private int next;

    OsListener(
            ServerSocketChannel channel, Endpoint endpoint, Loop[] loops,
            Network.SocketBuffers buffers, Network.Accept accept) {
        this.channel = channel;
        this.endpoint = endpoint;
        this.loops = loops;
        this.buffers = buffers;
        this.accept = accept;
        this.home = (OsLoop) loops[0];
    }

    void start() {
        home.insist(() -> {
            try {
                key = channel.register(home.selector(), SelectionKey.OP_ACCEPT, this);
            } catch (IOException closedMeanwhile) {
                OsConnection.shut(channel);
            }
        });
    }

    @Override
    public void ready(int operations) {
        for (int i = 0; i < ACCEPTS_PER_TURN; i++) {
            long waitNanos = accept.pauseNanos();
            if (waitNanos > 0) {
                pause(waitNanos);
                return;
            }
            SocketChannel accepted;
            try {
                accepted = channel.accept();
            } catch (IOException e) {
                if (channel.isOpen()) pause(PAUSE_NANOS);
                return;
            }
            if (accepted == null) return;
            Endpoint peer = peer(accepted);
            if (peer != null && accept.admits(peer)) deal(accepted, peer);
            else turnAway(accepted, peer == null ? 0 : accept.lingerNanos(peer));
        }
    }

    private void turnAway(SocketChannel accepted, long lingerNanos) {
        if (lingerNanos <= 0 || lingering.size() >= LINGERING_MAX) {
            OsConnection.shut(accepted);
            return;
        }
        lingering.add(accepted);
        home.at(System.nanoTime() + lingerNanos, () -> {
            lingering.remove(accepted);
            OsConnection.shut(accepted);
        });
    }

    /// @return null if it is gone already
    private static Endpoint peer(SocketChannel accepted) {
        try {
            return OsConnection.endpoint(accepted.getRemoteAddress());
        } catch (IOException gone) {
            return null;
        }
    }

    private void deal(SocketChannel accepted, Endpoint peer) {
        OsLoop loop = (OsLoop) loops[next];
        next = next + 1 == loops.length ? 0 : next + 1;
        if (loop == home) {
            begin(accepted, peer, loop);
        } else if (!loop.post(() -> begin(accepted, peer, loop))) {
            lose(accepted, peer);
        }
    }

    private void lose(SocketChannel accepted, Endpoint peer) {
        OsConnection.shut(accepted);
        accept.lost(peer);
    }

    private void begin(SocketChannel accepted, Endpoint peer, OsLoop loop) {
        OsConnection connection = null;
        try {
            accepted.configureBlocking(false);
            if (buffers.sendBytes() > 0) {
                accepted.setOption(StandardSocketOptions.SO_SNDBUF, buffers.sendBytes());
            }
            Network.Connection.Events events = accept.accepted(peer);
            if (events == null) {
                lose(accepted, peer);
                return;
            }
            connection = new OsConnection(loop, peer, events);
            if (buffers.sendBytes() <= 0) connection.bound(new SendBuffer(accepted, loop.memoryShares().sockets()));
            connection.open(accepted, accepted.register(loop.selector(), 0));
        } catch (IOException e) {
            // The peer was gone before we said hello.
            if (connection == null) {
                lose(accepted, peer);
            } else {
                OsConnection.shut(accepted);
                connection.close(Network.Connection.Reason.RESET);
            }
        }
    }

    private void pause(long nanos) {
        key.interestOps(0);
        home.at(home.nowNanos() + nanos, () -> {
            if (key.isValid()) key.interestOps(SelectionKey.OP_ACCEPT);
        });
    }

    @Override
    public void abandon() {
        // A bug while accepting one connection does not end the listener.
    }

    @Override
    public Endpoint endpoint() {
        return endpoint;
    }

    @Override
    public void close() {
        OsConnection.shut(channel);
        lingering.forEach(OsConnection::shut);
        // A registered channel lets go of its port at the selector's next turn.
        home.post(() -> {});
    }
}
