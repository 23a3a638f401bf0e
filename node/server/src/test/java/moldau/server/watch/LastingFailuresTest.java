package moldau.server.watch;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.net.httpserver.HttpServer;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import moldau.base.os.OsWorld;
import moldau.broker.Node;
import moldau.broker.config.NodeSettings;
import moldau.client.engine.admin.ClusterAdmin;
import moldau.client.engine.admin.TopicSpec;
import moldau.server.client.NodeConnection;
import moldau.status.Warning;
import moldau.wire.message.FindCoordinatorRequest;
import moldau.wire.message.FindCoordinatorResponse;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// One node with Kafka's default replication factor for the offsets topic, so that no group can work.
@Timeout(120)
class LastingFailuresTest {
    @TempDir
    Path data;

    @Test
    void aRefusedInternalTopicIsUnhealthyAndReachesAlertmanagerUntilItExists() throws Exception {
        BlockingQueue<String> posted = new LinkedBlockingQueue<>();
        HttpServer alertmanager = HttpServer.create(new InetSocketAddress("127.0.0.1", 0), 0, "/", call -> {
            posted.add(new String(call.getRequestBody().readAllBytes(), StandardCharsets.UTF_8));
            call.sendResponseHeaders(200, -1);
        });
        alertmanager.start();
        var settings = (NodeSettings.Read.Good) NodeSettings.development(Map.of("log.dirs", data.toString(),
                "listeners", "PLAINTEXT://127.0.0.1:0,CONTROLLER://127.0.0.1:0", "moldau.warnings.off", "disk-fills",
                "offsets.topic.replication.factor", "3", "moldau.warnings.url",
                "http://127.0.0.1:" + alertmanager.getAddress().getPort() + "/api/v2/alerts"));
        try (var world = new OsWorld(OsWorld.Options.standard())) {
            Node node = Node.start(world, settings.node(), "");
            try {
                watch(node, posted);
            } finally {
                node.stop();
            }
        } finally {
            alertmanager.stop(0);
        }
    }

    private static void watch(Node node, BlockingQueue<String> posted) throws InterruptedException {
        var connection = Map.of("bootstrap.servers", node.listeners().stream().filter(each -> !each.controller())
                .findFirst().orElseThrow().bound().toString());
        try (ClusterAdmin admin = ClusterAdmin.open(connection); var own = new NodeConnection(() -> connection);
                var watch = new NodeWatch(node, own)) {
            assertEquals(List.of(), node.vitals().ailments());
            while (node.vitals().ailments().isEmpty()) {
                admin.links().askAny(FindCoordinatorRequest.DEFAULT.withCoordinatorKeys(List.of("app")),
                        FindCoordinatorResponse.class);
            }
            String ailment = node.vitals().ailments().getFirst();
            assertTrue(ailment.contains("__consumer_offsets") && ailment.contains("offsets.topic.replication.factor"),
                    ailment);

            long now = System.currentTimeMillis();
            watch.look(now);
            watch.look(now + 10_000);
            assertEquals(List.of("topic-not-created/1/__consumer_offsets"),
                    watch.memory().warnings().get().stream().map(Warning::id).toList());
            String begin = posted.take();
            assertTrue(begin.startsWith("[{\"labels\":{\"alertname\":\"topic-not-created\",\"severity\":\"critical\""),
                    begin);
            assertFalse(begin.contains("endsAt"), begin);
            watch.look(now + 70_000);
            assertEquals(begin, posted.take());

            admin.topics().create(new TopicSpec("__consumer_offsets", 1, (short) 1, Map.of()), false);
            assertEquals(List.of(), node.vitals().ailments());
            watch.look(now + 70_000 + OpenWarnings.CALM_MS);
            assertTrue(posted.take().startsWith(begin.replace("}]", ",\"endsAt\":")));
        }
    }
}
