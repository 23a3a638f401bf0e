package moldau.base.os;

import java.io.IOException;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.StandardSocketOptions;
import java.nio.channels.SelectionKey;
import java.nio.channels.SocketChannel;
import java.util.List;
import moldau.base.Endpoint;
import moldau.base.Network;
import moldau.base.Work;

/// The way to an open connection: the name is looked up by [Work] (an address is not a name), then
/// its addresses are tried one after the other.
final class Connecting implements OsLoop.Ready {
    private final Endpoint to;
    private final HostAddresses hosts;
    private final OsLoop loop;
    private final int receiveBytes;
    private final int sendBytes;
    private final OsConnection connection;
    private List<InetAddress> addresses = List.of();
    private int tried;
    private SocketChannel channel;
    private SelectionKey key;

    /// @param receiveBytes of the socket's buffer; -1 leaves it to the system
    /// @param sendBytes likewise
    Connecting(Endpoint to, HostAddresses hosts, OsLoop loop, int receiveBytes, int sendBytes,
            Network.Connection.Events events) {
        this.to = to;
        this.hosts = hosts;
        this.loop = loop;
        this.receiveBytes = receiveBytes;
        this.sendBytes = sendBytes;
        this.connection = new OsConnection(loop, to, events);
    }

    OsConnection connection() {
        return connection;
    }

    void begin(Work work) {
        InetAddress literal = literal(to.host());
        if (literal != null) {
            addresses = List.of(literal);
            if (loop.isCurrent()) {
                // Not at once: nothing may be told from within `connect`.
                loop.atTurnEnd(this::tryNext);
            } else {
                loop.insist(this::tryNext);
            }
            return;
        }
        // Attempts that their callers have given up still wait for a slow name, and must take only one thread.
        work.run(to.host(), this::lookUp, loop, failure -> tryNext());
    }

    private void lookUp() {
        addresses = hosts.of(to);
    }

    private static InetAddress literal(String host) {
        try {
            return InetAddress.ofLiteral(host);
        } catch (IllegalArgumentException name) {
            return null;
        }
    }

    private void tryNext() {
        if (connection.isClosed()) return;
        Network.Connection.Reason reason = Network.Connection.Reason.REFUSED;
        while (tried < addresses.size()) {
            InetSocketAddress address = new InetSocketAddress(addresses.get(tried++), to.port());
            try {
                channel = SocketChannel.open();
                channel.configureBlocking(false);
                // Before it connects: the window's scale depends on it.
                if (receiveBytes > 0) channel.setOption(StandardSocketOptions.SO_RCVBUF, receiveBytes);
                if (sendBytes > 0) channel.setOption(StandardSocketOptions.SO_SNDBUF, sendBytes);
                connection.opening(channel, this::noteFailure);
                boolean connected = channel.connect(address);
                key = channel.register(loop.selector(), SelectionKey.OP_CONNECT, this);
                if (connected) opened();
                return;
            } catch (IOException e) {
                // There is no channel if the process has run out of file descriptors.
                if (channel != null) OsConnection.shut(channel);
                reason = reason(e);
            }
        }
        connection.close(reason);
    }

    private void noteFailure() {
        if (addresses.size() > 1) hosts.failed(to, addresses.get(tried - 1));
    }

    private static Network.Connection.Reason reason(IOException e) {
        return e instanceof ConnectException && String.valueOf(e.getMessage()).contains("timed out")
                ? Network.Connection.Reason.TIMED_OUT : Network.Connection.Reason.REFUSED;
    }

    @Override
    public void ready(int operations) {
        try {
            if (channel.finishConnect()) opened();
        } catch (IOException e) {
            OsConnection.shut(channel);
            if (tried < addresses.size()) {
                tryNext();
            } else {
                connection.close(reason(e));
            }
        }
    }

    private void opened() throws IOException {
        connection.open(channel, key);
    }

    @Override
    public void abandon() {
        connection.close(Network.Connection.Reason.OURS);
    }
}
