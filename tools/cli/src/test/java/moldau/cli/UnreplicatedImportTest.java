package moldau.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.net.Socket;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import moldau.base.failure.Exit;
import moldau.broker.config.NodeSettings;
import moldau.broker.metadata.Format;
import moldau.client.engine.admin.ClusterAdmin;
import moldau.server.NodeServer;
import moldau.server.NodeStorage;
import moldau.wire.message.CreateTopicsRequest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// An import that stops while its topic is below `min.insync.replicas`, so that no consumer sees its last rows yet.
@Tag("long")
@Tag("services")
@Timeout(180)
class UnreplicatedImportTest {
    private static final String ROWS = "id,note\n1,a\n2,b\n";

    @TempDir
    Path directory;

    private Said say(NodeServer server, String input, String... words) {
        var all = new ArrayList<>(List.of(words));
        all.addAll(List.of("-b", server.bootstrapServers()));
        return Said.of(input, all, Map.of("XDG_STATE_HOME", directory.resolve("state").toString()));
    }

    /// With `acks=1` the leader takes rows without its follower, as it does with `acks=all` until the ISR shrinks.
    private Said importRows(NodeServer server, String rows) {
        return say(server, rows, "produce", "notes", "--csv", "--acks", "1", "-z", "gzip", "-X", "batch.size=1");
    }

    private String read(NodeServer server) {
        return say(server, "", "consume", "notes", "--from-beginning", "--exit").out();
    }

    @Test
    void rowsThatAreWrittenAndNotReplicatedAreNotWrittenAgain() throws IOException, InterruptedException {
        try (var held = new Socket()) {
            // The system gives a bound port to nobody else who wants a free one, yet lets the node listen there.
            held.setReuseAddress(true);
            held.bind(null);
            String controller = "127.0.0.1:" + held.getLocalPort();
            Map<String, String> settings = Map.of("log.dirs", directory.resolve("1").toString(),
                    "listeners", "PLAINTEXT://127.0.0.1:0,CONTROLLER://" + controller,
                    "controller.quorum.bootstrap.servers", controller, "broker.session.timeout.ms", "60000",
                    "moldau.http.listeners", "", "moldau.durability", "replicated", "moldau.loops", "1");
            try (NodeServer leader = NodeServer.startDevelopment(settings)) {
                createTopicWithStoppedFollower(leader, settings);
                Said stopped = importRows(leader, ROWS + "3," + ResumedImportTest.NOISE + "\n");
                assertTrue(stopped.err().contains("stopped after 2 of 3 records"), stopped.err());

                Said early = importRows(leader, ROWS + "3,c\n");
                say(leader, "", "topic", "alter", "notes", "-c", "min.insync.replicas=1");
                while (read(leader).isEmpty()) Thread.sleep(100);
                if (early.exit() != Exit.OK) assertEquals(Exit.OK, importRows(leader, ROWS + "3,c\n").exit());
                while (!read(leader).contains("\"c\"")) Thread.sleep(100);

                assertEquals("{\"id\":1,\"note\":\"a\"}\n{\"id\":2,\"note\":\"b\"}\n{\"id\":3,\"note\":\"c\"}\n",
                        read(leader));
                assertTrue(early.err().contains("offsets 0 to 1 are written and not yet replicated"), early.err());
            }
        }
    }

    private void createTopicWithStoppedFollower(NodeServer leader, Map<String, String> ofLeader) {
        var given = new HashMap<>(ofLeader);
        given.putAll(Map.of("node.id", "2", "process.roles", "broker", "log.dirs", directory.resolve("2").toString(),
                "listeners", "PLAINTEXT://127.0.0.1:0"));
        NodeSettings settings = ((NodeSettings.Read.Good) NodeSettings.development(given)).node();
        new NodeStorage(settings).format(leader.node().clusterId(), Format.Quorum.None.ELSEWHERE, List.of(), false);
        try (NodeServer _ = NodeServer.start(settings);
                ClusterAdmin admin = ClusterAdmin.open(Map.of("bootstrap.servers", leader.bootstrapServers()))) {
            admin.topics().create(CreateTopicsRequest.Topic.DEFAULT.withName("notes").withNumPartitions(-1)
                    .withReplicationFactor((short) -1)
                    .withAssignments(List.of(new CreateTopicsRequest.Assignment(0, List.of(1, 2))))
                    .withConfigs(List.of(new CreateTopicsRequest.Config("min.insync.replicas", "2"),
                            new CreateTopicsRequest.Config("max.message.bytes", "1000"))), false);
        }
    }
}
