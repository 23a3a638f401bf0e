package moldau.trials.hosts;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import moldau.broker.config.NodeSettings;
import moldau.broker.copy.SnapshotRestore.Outcome;
import moldau.broker.metadata.Format;
import moldau.server.NodeServer;
import moldau.server.NodeStorage;
import moldau.state.cluster.Bootstrap;
import moldau.state.cluster.Features;
import moldau.trials.kit.Await;
import moldau.trials.kit.FreePort;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// Changes after which a node must not take the address on its disk for that of another node.
@Timeout(300)
class DiskAddressTest {
    private static final String CLUSTER_ID = "5L6g3nShT-eMCtK--X86sw";
    private static final String NEW_ID = "4L6g3nShT-eMCtK--X86sw";

    @TempDir
    Path dir;

    /// The broker could not log in at its former listener, and would try that twice a second for an hour.
    @Test
    void aBrokerThatChangesItsInterBrokerListenerHasNotMoved() throws IOException {
        int quorum = FreePort.next();
        int port = FreePort.next();
        Map<String, String> broker = node(2, "broker", quorum,
                "PLAINTEXT://127.0.0.1:" + port + ",SASL_PLAINTEXT://127.0.0.1:" + (port + 1));
        broker.putAll(Map.of("sasl.enabled.mechanisms", "PLAIN", "sasl.mechanism.inter.broker.protocol", "PLAIN",
                "listener.name.sasl_plaintext.plain.sasl.jaas.config", "org.apache.kafka.common.security.plain"
                        + ".PlainLoginModule required username=\"node\" password=\"tea\" user_node=\"tea\";"));
        try (var _ = NodeServer.start(formatted(controller(quorum)))) {
            NodeServer.start(formatted(broker)).close();
            broker.put("security.inter.broker.protocol", "SASL_PLAINTEXT");
            NodeServer.start(broker).close();
        }

        assertEquals("broker 127.0.0.1 " + (port + 1) + "\n", Files.readString(dir.resolve("2/moldau-address")));
    }

    /// The chart does both if the original's values still name a restore in place.
    @Test
    void aRestoreInPlaceMayFollowOneAsASeparateCluster() {
        Path log = dir.resolve("1/__cluster_metadata-0/00000000000000000000.log");
        try (var _ = NodeServer.start(formatted(controller(FreePort.next())))) {
            Await.until("the controller's registration",
                    () -> Files.readString(log, StandardCharsets.ISO_8859_1).contains("127.0.0.1"));
        }
        NodeStorage copy = storage(controller(FreePort.next()));

        for (Outcome expected : new Outcome[] {Outcome.RESTORED, Outcome.RESTORED_BEFORE}) {
            assertEquals(expected, copy.restore(it -> it.asCluster(NEW_ID, false)));
            assertEquals(expected, copy.restore(it -> it.inPlace("first")));
        }
    }

    private Map<String, String> controller(int port) {
        return node(1, "controller", port, "CONTROLLER://127.0.0.1:" + port);
    }

    private Map<String, String> node(int id, String role, int quorum, String listeners) {
        return new HashMap<>(Map.of("node.id", "" + id, "process.roles", role, "listeners", listeners,
                "controller.listener.names", "CONTROLLER", "controller.quorum.voters", "1@127.0.0.1:" + quorum,
                "listener.security.protocol.map",
                "CONTROLLER:PLAINTEXT,PLAINTEXT:PLAINTEXT,SASL_PLAINTEXT:SASL_PLAINTEXT",
                "log.dirs", dir.resolve("" + id).toString(), "moldau.http.listeners", ""));
    }

    private static Map<String, String> formatted(Map<String, String> node) {
        storage(node).format(
                CLUSTER_ID, Format.Quorum.None.FIXED, Bootstrap.atFormat(Features.METADATA_LATEST), false);
        return node;
    }

    private static NodeStorage storage(Map<String, String> node) {
        return new NodeStorage(((NodeSettings.Read.Good) NodeSettings.read(node)).node());
    }
}
