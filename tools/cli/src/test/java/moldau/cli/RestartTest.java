package moldau.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.net.InetAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import moldau.base.failure.Exit;
import moldau.broker.config.NodeSettings;
import moldau.broker.metadata.Format;
import moldau.cli.local.NewNode;
import moldau.server.NodeServer;
import moldau.server.NodeStorage;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// The probes and the command of a rolling restart, with nodes in this process.
@Timeout(120)
class RestartTest {
    private static final String HOST = InetAddress.getLoopbackAddress().getHostAddress();
    /// Far longer than this test may take, so that a broker which waits for its old session fails it.
    private static final String SESSION_MS = "600000";

    @TempDir
    Path folder;

    private final HttpClient http = HttpClient.newHttpClient();
    private final String controller = HOST + ":" + NewNode.freePorts(HOST, 21_000);

    private NodeServer first() {
        return NodeServer.startDevelopment(Map.of("log.dirs", folder.resolve("1").toString(),
                "listeners", "PLAINTEXT://" + HOST + ":0,CONTROLLER://" + controller,
                "controller.quorum.bootstrap.servers", controller, "broker.session.timeout.ms", SESSION_MS,
                "moldau.http.listeners", "http://127.0.0.1:0", "moldau.loops", "1"));
    }

    /// @param listener its only one; unless the first node has one of that name, this broker cannot replicate
    private NodeServer second(NodeServer first, String listener) {
        return broker(first, 2, listener, Map.of());
    }

    private NodeServer broker(NodeServer first, int id, String listener, Map<String, String> more) {
        var given = new HashMap<>(Map.of("node.id", "" + id, "process.roles", "broker",
                "log.dirs", folder.resolve("" + id).toString(), "listeners", listener + "://" + HOST + ":0",
                "inter.broker.listener.name", listener, "controller.listener.names", "CONTROLLER",
                "listener.security.protocol.map", listener + ":PLAINTEXT,CONTROLLER:PLAINTEXT",
                "controller.quorum.bootstrap.servers", controller, "moldau.http.listeners", "http://127.0.0.1:0",
                "moldau.loops", "1"));
        given.putAll(more);
        NodeSettings settings = ((NodeSettings.Read.Good) NodeSettings.read(given)).node();
        new NodeStorage(settings).format(first.node().clusterId(), Format.Quorum.None.ELSEWHERE, List.of(), true);
        return NodeServer.start(settings);
    }

    private String get(NodeServer server, String path) throws IOException, InterruptedException {
        var request = HttpRequest.newBuilder(URI.create(server.consoleAddress().orElseThrow() + path)).build();
        HttpResponse<String> response = http.send(request, HttpResponse.BodyHandlers.ofString());
        return response.statusCode() + " " + response.body();
    }

    private void await(String expected, NodeServer server, String path) throws IOException, InterruptedException {
        while (!get(server, path).startsWith(expected)) Thread.sleep(20);
    }

    private static Said run(NodeServer server, String line) {
        return Said.of("", List.of((line + " -b " + server.bootstrapServers()).split(" ")));
    }

    /// The third broker is advertised at the second one's address, as if a name still led there.
    @Test
    void aRollingRestartWaitsUntilTheOthersReachTheRestartedBroker() throws Exception {
        try (http; NodeServer first = first(); NodeServer second = second(first, "PLAINTEXT")) {
            var misleading = Map.of("advertised.listeners", "PLAINTEXT://" + second.bootstrapServers());
            try (NodeServer third = broker(first, 3, "PLAINTEXT", misleading)) {
                await("503 broker 1 cannot reach this broker yet\nbroker 2 cannot reach", third, "/ready");
                await("503 may not stop\nbroker 3 cannot be reached by broker 1\n", second, "/may-stop");
                Said refused = run(first, "cluster may-stop 2");
                assertEquals(Exit.FAILED, refused.exit(), refused.err());
                assertTrue(refused.out().contains("broker 3 cannot be reached by"), refused.out());
                await("200 may stop", third, "/may-stop");
            }

            try (NodeServer third = broker(first, 3, "PLAINTEXT", Map.of())) {
                await("200 ready", third, "/ready");
                await("200 may stop", second, "/may-stop");
                assertEquals(Exit.OK, run(first, "cluster may-stop 2 --wait 1m").exit());
            }
        }
    }

    @Test
    void aRestartedBrokerIsReadyAndItsPeerMayStopOnlyWhenItsReplicasAreInSync() throws Exception {
        try (http; NodeServer first = first()) {
            try (NodeServer second = second(first, "PLAINTEXT")) {
                assertEquals(Exit.OK, run(second, "topic create orders -p 1 -r 2").exit());
                assertEquals("200 may stop\n", get(second, "/may-stop"));
                assertEquals("node 2 may stop\n", run(first, "cluster may-stop 2").out());
            }

            try (NodeServer second = second(first, "OTHER")) {
                await("503 the replica of orders-0 is not in sync yet", second, "/ready");
                assertEquals("200 alive\n", get(second, "/live"));
                assertTrue(get(first, "/may-stop").startsWith(
                        "503 may not stop\n1 partition would fall below min.insync.replicas: orders-0\n"));
            }
            Said refused = run(first, "cluster may-stop 1");
            assertEquals(Exit.FAILED, refused.exit(), refused.err());
            assertTrue(refused.out().contains("would fall below min.insync.replicas: orders-0"), refused.out());
            assertEquals(Exit.NOT_FOUND, run(first, "cluster may-stop 9").exit());

            try (NodeServer second = second(first, "PLAINTEXT")) {
                await("200 ready", second, "/ready");
                await("200 may stop", first, "/may-stop");
                assertEquals(Exit.OK, run(first, "cluster may-stop 1 --wait 1m").exit());
            }
        }
    }
}
