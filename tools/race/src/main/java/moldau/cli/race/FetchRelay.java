package moldau.cli.race;

import java.io.DataInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;

/// A proxy in front of a broker's inter-broker listener that can delay one follower's Fetch requests. The follower
/// stays healthy otherwise, as when only its disk is slow.
final class FetchRelay implements AutoCloseable {
    private static final int DELAY_MS = 1000;
    /// The API key, its version and the correlation id come before the client id.
    private static final int CLIENT_ID_AT = 8;
    private static final short FETCH = 1;

    private final ServerSocket listener;
    private final InetSocketAddress broker;
    /// How the client ids of the late follower's fetchers begin, in Apache Kafka and in Moldau. Null if none is late.
    private volatile String lateClient;

    FetchRelay(InetAddress local, int port, InetSocketAddress broker) throws IOException {
        this.broker = broker;
        listener = new ServerSocket(port, 0, local);
        Thread.ofPlatform().daemon().start(this::accept);
    }

    String address() {
        return listener.getInetAddress().getHostAddress() + ":" + listener.getLocalPort();
    }

    void delay(int follower) {
        lateClient = "broker-" + follower + "-fetcher-";
    }

    void delayNobody() {
        lateClient = null;
    }

    private void accept() {
        try {
            while (true) {
                Socket caller = listener.accept();
                Thread.ofPlatform().daemon().start(() -> relay(caller));
            }
        } catch (IOException _) {
            // The relay was closed.
        }
    }

    private void relay(Socket caller) {
        try (caller; var callee = new Socket(broker.getAddress(), broker.getPort())) {
            caller.setTcpNoDelay(true);
            callee.setTcpNoDelay(true);
            Thread.ofPlatform().daemon().start(() -> relayResponses(callee, caller));
            relayRequests(caller.getInputStream(), callee.getOutputStream());
        } catch (IOException | InterruptedException _) {
            // One end has gone, which the other learns from its closed socket.
        }
    }

    private void relayRequests(InputStream from, OutputStream to) throws IOException, InterruptedException {
        var requests = new DataInputStream(from);
        while (true) {
            int size = requests.readInt();
            ByteBuffer frame = ByteBuffer.allocate(Integer.BYTES + size).putInt(size);
            requests.readFully(frame.array(), Integer.BYTES, size);
            if (isLate(frame.slice())) Thread.sleep(DELAY_MS);
            to.write(frame.array());
        }
    }

    private boolean isLate(ByteBuffer request) {
        String late = lateClient;
        if (late == null || request.getShort(0) != FETCH) return false;
        ByteBuffer client = request.slice(CLIENT_ID_AT + Short.BYTES, Math.max(0, request.getShort(CLIENT_ID_AT)));
        return StandardCharsets.UTF_8.decode(client).toString().startsWith(late);
    }

    private static void relayResponses(Socket from, Socket to) {
        try (from; to) {
            from.getInputStream().transferTo(to.getOutputStream());
        } catch (IOException _) {
            // One end has gone, which the other learns from its closed socket.
        }
    }

    @Override
    public void close() throws IOException {
        listener.close();
    }
}
