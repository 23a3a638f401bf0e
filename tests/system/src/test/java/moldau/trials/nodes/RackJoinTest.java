package moldau.trials.nodes;

import static moldau.trials.nodes.GrowingCluster.await;
import static moldau.trials.kit.NodeProcess.Make.MOLDAU;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartitionInfo;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// A fourth broker with two log directories joins one of three racks. With two replicas, it can reach the mean.
@Tag("long")
@Tag("slow")
@Tag("services")
class RackJoinTest {
    private static final String TOPIC = "orders";
    private static final int PARTITIONS = 12;
    private static final Set<Integer> ALL = Set.of(1, 2, 3, 4);

    @TempDir
    Path dir;

    @Test
    void theBrokerReachesTheMeanWithoutACommandAndNoPartitionLosesARack() throws Exception {
        var settings = Map.of("moldau.balance", "act", "moldau.balance.delay.ms", "1000",
                "moldau.balance.imbalance.ms", "2000", "moldau.http.listeners", "",
                "broker.heartbeat.interval.ms", "500");
        try (var brokers = new ThreeBrokers(dir, settings, MOLDAU, MOLDAU, MOLDAU, MOLDAU, MOLDAU)) {
            for (int id = 1; id <= 4; id++) brokers.broker(id).with("broker.rack", "rack" + Math.min(id, 3));
            brokers.broker(4).with("log.dirs", dir.resolve("one") + "," + dir.resolve("other"));
            brokers.controller().launch();
            for (int id = 1; id <= 3; id++) brokers.broker(id).launch();
            for (int id = 1; id <= 3; id++) brokers.broker(id).awaitStarted();
            fill(brokers);

            var load = new ThreeBrokers.Load(brokers.producer(), TOPIC);
            try (load; Admin admin = brokers.admin()) {
                brokers.broker(4).start();
                await(() -> isAtRest(admin) && GrowingCluster.isEven(GrowingCluster.bytes(admin, ALL)));

                assertTrue(admin.describeLogDirs(List.of(4)).allDescriptions().get().get(4).values().stream()
                        .noneMatch(each -> each.replicaInfos().isEmpty()));
            }
            assertEquals(Set.of(), load.refused);
        }
    }

    /// Creates partitions of different sizes.
    private static void fill(ThreeBrokers brokers) throws Exception {
        var assignment = new TreeMap<Integer, List<Integer>>();
        for (int i = 0; i < PARTITIONS; i++) assignment.put(i, List.of(1 + i % 3, 1 + (i + 1) % 3));
        brokers.create(TOPIC, assignment, Map.of());
        try (var producer = brokers.producer()) {
            for (int partition = 0; partition < PARTITIONS; partition++) {
                for (int i = 0; i < PARTITIONS + partition; i++) {
                    producer.send(new ProducerRecord<>(TOPIC, partition, null, "x".repeat(200_000)));
                }
            }
        }
    }

    private static boolean isAtRest(Admin admin) throws Exception {
        boolean isAtRest = true;
        for (TopicPartitionInfo each : admin.describeTopics(List.of(TOPIC)).allTopicNames().get().get(TOPIC)
                .partitions()) {
            assertTrue(each.replicas().stream().map(node -> Math.min(node.id(), 3)).distinct().count() >= 2,
                    each.toString());
            isAtRest &= each.replicas().size() == 2;
        }
        return isAtRest && GrowingCluster.throttles(admin, TOPIC).isEmpty();
    }
}
