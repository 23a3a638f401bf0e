package moldau.test;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.net.StandardSocketOptions;
import java.nio.channels.SocketChannel;
import java.nio.channels.UnresolvedAddressException;
import java.util.HashMap;
import java.util.Map;

/// Reserves a node's ports. While the node is not listening on a port, a socket that refuses all connections stays
/// bound to it, so that no other process is given the port.
final class HeldPorts {
    private final Map<Integer, String> hosts = new HashMap<>();
    private final Map<Integer, SocketChannel> held = new HashMap<>();

    /// Reserves a free port and returns it.
    ///
    /// @param host empty for all interfaces
    synchronized int take(String host) {
        try {
            int port = hold(host, 0);
            hosts.put(port, host);
            return port;
        } catch (UnresolvedAddressException e) {
            throw new IllegalArgumentException("the host of a listener cannot be resolved: " + host, e);
        } catch (IOException e) {
            throw new UncheckedIOException("cannot open a port at '" + host + "': " + e.getMessage(), e);
        }
    }

    /// Releases the reservation of a port, because the node is about to listen on it.
    synchronized void handOver(int port) {
        SocketChannel socket = held.remove(port);
        if (socket == null) return;
        try {
            socket.close();
        } catch (IOException _) {
            // If the port is still bound, listening will say so.
        }
    }

    /// Reserves the ports again after the node has stopped.
    synchronized void takeBack() {
        hosts.forEach((port, host) -> {
            try {
                if (!held.containsKey(port)) hold(host, port);
            } catch (IOException _) {
                // Another process has taken the port. A restart of the node will report that.
            }
        });
    }

    synchronized void close() {
        hosts.keySet().forEach(this::handOver);
        hosts.clear();
    }

    private int hold(String host, int port) throws IOException {
        SocketChannel socket = SocketChannel.open();
        try {
            socket.setOption(StandardSocketOptions.SO_REUSEADDR, true);
            socket.bind(host.isEmpty() ? new InetSocketAddress(port) : new InetSocketAddress(host, port));
        } catch (IOException | RuntimeException e) {
            socket.close();
            throw e;
        }
        int bound = socket.socket().getLocalPort();
        held.put(bound, socket);
        return bound;
    }
}
