package moldau.trials.nodes;

import static moldau.balance.ThrottleSettings.FOLLOWER_REPLICAS;
import static moldau.balance.ThrottleSettings.LEADER_REPLICAS;
import static moldau.trials.nodes.GrowingCluster.await;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.ByteArrayOutputStream;
import java.io.InputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import moldau.balance.ThrottleSettings;
import moldau.base.failure.Exit;
import moldau.cli.Main;
import moldau.cli.terminal.Terminal;
import moldau.client.TopicPartition;
import moldau.client.engine.admin.AdminConfigs;
import moldau.client.engine.admin.ClusterAdmin;
import moldau.client.engine.admin.ConfigOp;
import moldau.state.cluster.BrokerImage;
import moldau.state.cluster.ConfigResource;
import moldau.trials.kit.FreePort;
import moldau.trials.kit.TestNode;
import org.apache.kafka.clients.admin.AdminClient;
import org.apache.kafka.clients.admin.NewTopic;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// The throttles of `kafka-reassign-partitions.sh` when other moves run, or a topic of its plan is gone.
@Tag("long")
@Tag("services")
@Tag("moldau.broker.controller")
class AdditionalReassignmentTest {
    @TempDir
    Path dir;

    private TestNode broker(int id, int controllerPort) {
        return TestNode.of(Map.of("node.id", "" + id, "process.roles", "broker",
                "listeners", "PLAINTEXT://127.0.0.1:0", "controller.listener.names", "CONTROLLER",
                "controller.quorum.voters", "100@127.0.0.1:" + controllerPort, "broker.heartbeat.interval.ms", "100",
                "log.dirs", dir.resolve("broker" + id).toString()));
    }

    private static Set<String> throttled(TestNode node, String key) {
        return Set.copyOf(ThrottleSettings.entries(node.vitals().image().config(ConfigResource.topic("t")).get(key)));
    }

    @Test
    void aRunningMoveKeepsItsThrottle() throws Exception {
        int port = FreePort.next();
        try (var _ = TestNode.controller(100, port, dir.resolve("controller"), Map.of());
                var first = broker(1, port); var second = broker(2, port); var third = broker(3, port);
                var apache = AdminClient.create(Map.of("bootstrap.servers", first.bootstrap()));
                var admin = ClusterAdmin.open(Map.of("bootstrap.servers", first.bootstrap()))) {
            List<TestNode> running = List.of(first, second);
            apache.createTopics(List.of(new NewTopic("t", Map.of(0, List.of(1), 1, List.of(1), 2, List.of(1)))))
                    .all().get();
            // A move to a broker that has stopped never ends.
            third.stop();
            await(() -> running.stream().allMatch(each -> each.vitals().image().isActive(2)
                    && each.vitals().image().broker(3) instanceof BrokerImage it && it.fenced()));
            admin.configs().alter(AdminConfigs.TOPIC, "t", List.of(
                    new ConfigOp(LEADER_REPLICAS, ConfigOp.SET, "0:1,2:1"),
                    new ConfigOp(FOLLOWER_REPLICAS, ConfigOp.SET, "0:3,2:3")));
            admin.replicas().move(Map.of(new TopicPartition("t", 0), List.of(3)), true);
            await(() -> running.stream().allMatch(each -> throttled(each, FOLLOWER_REPLICAS).contains("0:3")));
            Path plan = Files.writeString(dir.resolve("plan.json"), """
                    {"version": 1, "partitions": [{"topic": "t", "partition": 1, "replicas": [2]}]}""");

            reassign(first, plan, "--execute", "--additional", "--throttle", "1000000");

            await(() -> throttled(first, FOLLOWER_REPLICAS).contains("1:2")
                    && throttled(first, LEADER_REPLICAS).contains("1:1"));
            assertEquals(Set.of("0:1", "1:1"), throttled(first, LEADER_REPLICAS));
            assertEquals(Set.of("0:3", "1:2"), throttled(first, FOLLOWER_REPLICAS));
        }
    }

    @Test
    void aDeletedTopicInThePlanLeavesNoOtherTopicThrottled() throws Exception {
        int port = FreePort.next();
        try (var _ = TestNode.controller(100, port, dir.resolve("controller"), Map.of());
                var only = broker(1, port);
                var apache = AdminClient.create(Map.of("bootstrap.servers", only.bootstrap()))) {
            apache.createTopics(List.of(new NewTopic("t", 1, (short) 1).configs(Map.of(LEADER_REPLICAS, "0:1"))))
                    .all().get();
            await(() -> throttled(only, LEADER_REPLICAS).contains("0:1"));
            Path plan = Files.writeString(dir.resolve("plan.json"), """
                    {"version": 1, "partitions": [{"topic": "deleted", "partition": 0, "replicas": [1]},
                            {"topic": "t", "partition": 0, "replicas": [1]}]}""");

            reassign(only, plan, "--verify");

            await(() -> throttled(only, LEADER_REPLICAS).isEmpty());
        }
    }

    private static void reassign(TestNode node, Path plan, String... options) {
        var said = new ByteArrayOutputStream();
        var out = new PrintStream(said, true, StandardCharsets.UTF_8);
        var words = new ArrayList<>(List.of("kafka-reassign-partitions", "--bootstrap-server", node.bootstrap(),
                "--reassignment-json-file", plan.toString()));
        words.addAll(List.of(options));
        var terminal = new Terminal(InputStream.nullInputStream(), out, out, Map.of(), false, false, false);
        assertEquals(Exit.OK, Main.run(terminal, words), () -> said.toString(StandardCharsets.UTF_8));
    }
}
