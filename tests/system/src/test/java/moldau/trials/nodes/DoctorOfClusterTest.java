package moldau.trials.nodes;

import static moldau.trials.nodes.BrokerRemovalTest.moldau;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import moldau.cli.terminal.Exit;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// The mistakes that `moldau doctor` can find only in a cluster of several brokers.
@Tag("long")
@Tag("services")
class DoctorOfClusterTest {
    @TempDir
    Path dir;

    private RunningNode broker(int id, int controllerPort, int port, int outsidePort, int advertisedPort) {
        String inside = "INSIDE://127.0.0.1:" + port + ",OUTSIDE://127.0.0.1:";
        return RunningNode.of(Map.of("node.id", "" + id, "process.roles", "broker",
                "listeners", inside + outsidePort, "advertised.listeners", inside + advertisedPort,
                "listener.security.protocol.map", "INSIDE:PLAINTEXT,OUTSIDE:PLAINTEXT,CONTROLLER:PLAINTEXT",
                "inter.broker.listener.name", "INSIDE", "controller.listener.names", "CONTROLLER",
                "controller.quorum.voters", "100@127.0.0.1:" + controllerPort, "offsets.topic.replication.factor", "2",
                "log.dirs", dir.resolve("broker" + id).toString()));
    }

    @Test
    void publishedPortsAreSwappedAndATopicHasFewerReplicasThanMustBeInSync() throws Exception {
        int controller = FreePort.next();
        int inside = FreePort.next();
        int one = FreePort.next();
        int other = FreePort.next();
        try (var _ = RunningNode.controller(100, controller, dir.resolve("controller"), Map.of());
                var _ = broker(1, controller, inside, one, other);
                var _ = broker(2, controller, FreePort.next(), other, one);
                var admin = Admin.create(Map.of("bootstrap.servers", "127.0.0.1:" + inside))) {
            admin.createTopics(List.of(new NewTopic("t", Map.of(0, List.of(1)))
                    .configs(Map.of("min.insync.replicas", "2")))).all().get();
            NewLeaders.await(admin, "t", 1);

            String outside = moldau(Exit.FAILED, "127.0.0.1:" + one, "doctor", "--timeout", "30");
            String within = moldau(Exit.OK, "127.0.0.1:" + inside, "doctor", "--timeout", "30");

            assertTrue(outside.contains("FAILED   broker 1: Broker 1 advertises 127.0.0.1:" + other
                    + ". Another broker responds"), outside);
            assertTrue(within.contains("warning  partitions: There are fewer replicas than min.insync.replicas"),
                    within);
        }
    }
}
