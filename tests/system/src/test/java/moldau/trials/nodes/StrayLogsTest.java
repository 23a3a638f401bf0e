package moldau.trials.nodes;

import static moldau.trials.nodes.GrowingCluster.await;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import moldau.client.engine.admin.ClusterAdmin;
import moldau.trials.kit.FreePort;
import moldau.trials.kit.TestNode;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewPartitionReassignment;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.ElectionType;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Broker 2 returns after its partitions have left it.
@Tag("long")
@Tag("services")
@Tag("moldau.broker.storage")
class StrayLogsTest {
    @TempDir
    Path dir;

    private TestNode broker(int id, int controllerPort) {
        return TestNode.of(Map.of("node.id", "" + id, "process.roles", "broker",
                "listeners", "PLAINTEXT://127.0.0.1:0", "controller.listener.names", "CONTROLLER",
                "controller.quorum.voters", "100@127.0.0.1:" + controllerPort, "broker.heartbeat.interval.ms", "100",
                "log.dirs", dir.resolve("broker" + id).toString()));
    }

    @Test
    void aStrayLogStaysUntilItsPartitionIsWholeAndForGoodIfOnlyItHasTheRecords() throws Exception {
        int port = FreePort.next();
        try (var _ = TestNode.controller(100, port, dir.resolve("controller"),
                        Map.of("moldau.topic.undelete.hours", "0"));
                var first = broker(1, port); var second = broker(2, port); var third = broker(3, port);
                var admin = Admin.create(Map.of("bootstrap.servers", first.bootstrap()));
                var own = ClusterAdmin.open(Map.of("bootstrap.servers", first.bootstrap()))) {
            admin.createTopics(List.of(on("whole", 1, 2), on("lacking", 1, 2, 3), on("lost", 2), on("deleted", 1, 2)))
                    .all().get();
            try (var producer = new KafkaProducer<>(Map.of("bootstrap.servers", first.bootstrap()),
                    new StringSerializer(), new StringSerializer())) {
                for (String topic : List.of("whole", "lacking", "lost", "deleted")) {
                    NewLeaders.await(admin, topic, 1);
                    producer.send(new ProducerRecord<>(topic, "record")).get();
                }
            }
            second.stop();
            await(() -> admin.describeCluster().nodes().get().size() == 2);
            admin.deleteTopics(List.of("deleted")).all().get();
            admin.alterPartitionReassignments(Map.of(new TopicPartition("whole", 0), to(1),
                    new TopicPartition("lacking", 0), to(1, 3), new TopicPartition("lost", 0), to(1))).all().get();
            admin.electLeaders(ElectionType.UNCLEAN, Set.of(new TopicPartition("lost", 0))).all().get();
            // The election does not end the reassignment. The next change of the partition does.
            admin.alterPartitionReassignments(Map.of(new TopicPartition("lost", 0), to(1))).all().get();
            await(() -> admin.listPartitionReassignments().reassignments().get().isEmpty());
            third.stop();
            await(() -> admin.describeCluster().nodes().get().size() == 1);

            // A crash leaves the high watermarks behind the logs.
            Files.deleteIfExists(dir.resolve("broker2/replication-offset-checkpoint"));
            second.start();
            await(() -> admin.describeCluster().nodes().get().size() == 2 && !has("whole-0") && has("lost-0."));
            assertEquals(List.of("deleted", "lacking", "lost"), strays());

            third.start();
            await(() -> !has("lacking-0") && own.logDirs().describe(2).getFirst().strayLogs() == 2);
            assertEquals(List.of("deleted", "lost"), strays());
        }
    }

    private static NewTopic on(String name, Integer... brokers) {
        return new NewTopic(name, Map.of(0, List.of(brokers)));
    }

    private static Optional<NewPartitionReassignment> to(Integer... brokers) {
        return Optional.of(new NewPartitionReassignment(List.of(brokers)));
    }

    private boolean has(String prefix) throws IOException {
        return files().stream().anyMatch(each -> each.startsWith(prefix));
    }

    private List<String> strays() throws IOException {
        return files().stream().filter(each -> each.endsWith("-stray")).map(each -> each.split("-")[0]).toList();
    }

    private List<String> files() throws IOException {
        try (var files = Files.list(dir.resolve("broker2"))) {
            return files.map(each -> each.getFileName().toString()).sorted().toList();
        }
    }
}
