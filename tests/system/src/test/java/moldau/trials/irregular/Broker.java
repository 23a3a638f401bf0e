package moldau.trials.irregular;

import java.io.DataInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.Socket;
import java.net.SocketException;
import java.net.SocketTimeoutException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import moldau.broker.metadata.Format;
import moldau.trials.kit.FreePort;
import moldau.trials.kit.NodeProcess;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.ByteBufferAccessor;

/// One side of the comparison: a cluster of one node, and a connection to each of its listeners.
final class Broker implements AutoCloseable {
    static final int CORRELATION_ID = 7;
    private static final int ANSWER_MS_MAX = 20_000;
    /// ApiVersions in version 0, with another correlation id. Its answer shows that a Produce before it gets none.
    private static final byte[] PROBE = {0, 18, 0, 0, 0, 0, 0, CORRELATION_ID + 1, 0, 0};

    private final int[] ports = {FreePort.next(), FreePort.next()};
    private final Map<Route, Socket> sockets = new HashMap<>();
    private final Path home;
    private final NodeProcess node;
    /// What all scenes share.
    final Map<String, Object> shared = new HashMap<>();

    private record Route(String from, int port) {}

    Broker(NodeProcess.Make make, Path home) {
        this(make, home, Map.of());
    }

    Broker(NodeProcess.Make make, Path home, Map<String, String> settings) {
        this.home = home;
        node = NodeProcess.both(make, 1, ports, home, Format.Quorum.None.FIXED,
                Map.of("controller.quorum.voters", "1@127.0.0.1:" + ports[1]));
        for (String one : List.of("offsets.topic.num.partitions", "offsets.topic.replication.factor",
                "transaction.state.log.num.partitions", "transaction.state.log.replication.factor",
                "transaction.state.log.min.isr", "share.coordinator.state.topic.num.partitions",
                "share.coordinator.state.topic.replication.factor", "share.coordinator.state.topic.min.isr")) {
            node.with(one, "1");
        }
        node.with("moldau.group.initial.offsets.enable", "false");
        settings.forEach(node::with);
        // With an authorizer the ACL requests work, and every request is also read by the checks of permissions.
        node.with("authorizer.class.name", "org.apache.kafka.metadata.authorizer.StandardAuthorizer")
                .with("allow.everyone.if.no.acl.found", "true")
                .with("auto.create.topics.enable", "false")
                .with("group.coordinator.append.linger.ms", "0")
                .with("share.coordinator.append.linger.ms", "0")
                .with("moldau.share.kafka.defaults", "true")
                .launch();
    }

    void awaitStarted() {
        node.awaitStarted();
    }

    String directory() {
        return home.resolve("data").toString();
    }

    /// The lines of its log that tell of a bug.
    List<String> errors() {
        return node.errors();
    }

    /// The next request comes on a new connection.
    void reconnect() throws IOException {
        for (Route each : List.copyOf(sockets.keySet())) disconnect(each);
    }

    Outcome ask(Case it, byte[] frame) {
        return ask("127.0.0.1", it, frame);
    }

    /// @param from the client's loopback address
    Outcome ask(String from, Case it, byte[] frame) {
        var route = new Route(from, ports[it.sample().api().onBroker() ? 0 : 1]);
        try {
            Outcome outcome = exchange(route, it, frame);
            if (outcome.isFailure() || it.path().equals("acks")) disconnect(route);
            return outcome;
        } catch (IOException e) {
            throw new UncheckedIOException(it.toString(), e);
        }
    }

    private Outcome exchange(Route route, Case it, byte[] frame) throws IOException {
        Socket socket = sockets.get(route);
        if (socket == null) {
            socket = new Socket("127.0.0.1", route.port, InetAddress.getByName(route.from), 0);
            socket.setSoTimeout(ANSWER_MS_MAX);
            socket.setTcpNoDelay(true);
            sockets.put(route, socket);
        }
        try {
            send(socket, frame);
            if (it.key() == ApiKeys.PRODUCE && it.path().equals("acks")) send(socket, PROBE);
            var in = new DataInputStream(socket.getInputStream());
            var answer = ByteBuffer.wrap(in.readNBytes(in.readInt()));
            if (answer.getInt() != CORRELATION_ID) return Outcome.of("");
            if (it.key().responseHeaderVersion((short) it.version()) > 0) answer.get();
            ApiMessage response = it.key().messageType.newResponse();
            response.read(new ByteBufferAccessor(answer), (short) it.version());
            return Outcome.of(response.toString());
        } catch (EOFException | SocketException _) {
            return Outcome.CLOSED;
        } catch (SocketTimeoutException _) {
            return Outcome.SILENT;
        }
    }

    private static void send(Socket socket, byte[] frame) throws IOException {
        socket.getOutputStream().write(
                ByteBuffer.allocate(Integer.BYTES + frame.length).putInt(frame.length).put(frame).array());
    }

    private void disconnect(Route route) throws IOException {
        sockets.remove(route).close();
    }

    @Override
    public void close() throws IOException {
        node.close();
        reconnect();
    }
}
