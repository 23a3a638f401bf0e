package moldau.trials.nodes;

import static moldau.trials.nodes.BrokerRemovalTest.moldau;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import moldau.base.failure.Exit;
import moldau.broker.Vitals;
import moldau.trials.kit.Await;
import moldau.trials.kit.FreePort;
import moldau.trials.kit.TestNode;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// The mistakes that `moldau doctor` can find only in a cluster of several brokers.
@Tag("long")
@Tag("services")
class DoctorOfClusterTest {
    @TempDir
    Path dir;

    private TestNode broker(int id, int controllerPort, int port, int outsidePort, int advertisedPort) {
        String inside = "INSIDE://127.0.0.1:" + port + ",OUTSIDE://127.0.0.1:";
        return TestNode.of(Map.of("node.id", "" + id, "process.roles", "broker",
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
        try (var _ = TestNode.controller(100, controller, dir.resolve("controller"), Map.of());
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

    @Test
    void oneOfThreeReplicasMayAcknowledgeAlone() throws Exception {
        int controller = FreePort.next();
        int[] ports = {FreePort.next(), FreePort.next(), FreePort.next()};
        try (var _ = TestNode.controller(100, controller, dir.resolve("controller"), Map.of());
                var _ = broker(1, controller, FreePort.next(), ports[0], ports[0]);
                var _ = broker(2, controller, FreePort.next(), ports[1], ports[1]);
                var _ = broker(3, controller, FreePort.next(), ports[2], ports[2]);
                var admin = Admin.create(Map.of("bootstrap.servers", "127.0.0.1:" + ports[0]))) {
            admin.createTopics(List.of(new NewTopic("safe", 1, (short) 3),
                    new NewTopic("lenient", 1, (short) 3).configs(Map.of("min.insync.replicas", "1")))).all().get();
            NewLeaders.await(admin, "lenient", 1);

            String said = moldau(Exit.OK, "127.0.0.1:" + ports[0], "doctor", "--timeout", "30");

            assertTrue(said.replaceAll("\\s+", " ").contains(
                    "A single replica may acknowledge writes, because min.insync.replicas is 1 for lenient."), said);
        }
    }

    @Test
    void aGapFailsTheHealthCheckUntilItIsGivenUpWithAWarning() throws Exception {
        int controller = FreePort.next();
        int one = FreePort.next();
        int other = FreePort.next();
        try (var _ = TestNode.controller(100, controller, dir.resolve("controller"), Map.of());
                var first = broker(1, controller, FreePort.next(), one, one);
                var admin = Admin.create(Map.of("bootstrap.servers", first.bootstrap()))) {
            try (var _ = broker(2, controller, FreePort.next(), other, other)) {
                var forEver = Map.of("retention.ms", "-1");
                admin.createTopics(List.of(new NewTopic("shared", Map.of(0, List.of(1, 2))).configs(forEver),
                        new NewTopic("alone", Map.of(0, List.of(1))).configs(forEver))).all().get();
                for (String topic : List.of("shared", "alone")) writeTwoSegments(first, topic);
            }
            first.stop();
            for (String topic : List.of("shared", "alone")) {
                Files.delete(dir.resolve("broker1/" + topic + "-0/00000000000000000000.log"));
            }
            first.start();
            Vitals vitals = first.vitals();

            while (!vitals.lastingFailures(1).toString().contains("alone-0 has lost the records")) Await.pause();
            while (!vitals.ailments().toString().contains("shared-0 lacks offsets 0 to 0")) Await.pause();
            String said = moldau(Exit.FAILED, first.bootstrap(), "doctor", "--timeout", "30");
            assertTrue(said.contains("FAILED   logs of broker 1: shared-0 lacks"), said);

            var noWait = new AlterConfigOp(new ConfigEntry("moldau.repair.wait.ms", "0"), AlterConfigOp.OpType.SET);
            admin.incrementalAlterConfigs(Map.of(new ConfigResource(ConfigResource.Type.BROKER, ""), List.of(noWait)))
                    .all().get();
            while (!vitals.lastingFailures(1).toString().contains("shared-0 has lost the records")) Await.pause();
            while (!vitals.ailments().isEmpty()) Await.pause();
        }
    }

    /// A segment ends when a record is a week newer than its first.
    private static void writeTwoSegments(TestNode broker, String topic) throws Exception {
        try (var producer = new KafkaProducer<>(Map.<String, Object>of("bootstrap.servers", broker.bootstrap()),
                new StringSerializer(), new StringSerializer())) {
            for (long timestampMs : List.of(1L, System.currentTimeMillis())) {
                producer.send(new ProducerRecord<>(topic, 0, timestampMs, "key", "value")).get();
            }
        }
    }
}
