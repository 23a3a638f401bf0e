package moldau.trials.clients;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import moldau.client.TopicPartition;
import moldau.client.admin.ListShareGroupOffsetsSpec;
import moldau.client.common.serialization.StringDeserializer;
import moldau.client.common.serialization.StringSerializer;
import moldau.client.consumer.KafkaShareConsumer;
import moldau.client.producer.KafkaProducer;
import moldau.client.producer.ProducerRecord;
import moldau.trials.kit.FreePort;
import moldau.trials.kit.TestNode;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import java.nio.file.Path;
import moldau.client.admin.Admin;
import moldau.client.admin.NewTopic;
import moldau.client.admin.OffsetSpec;

/// What a share group keeps when its node starts anew from a state log that has been cut.
@Timeout(120)
@Tag("long")
@Tag("libraries")
@Tag("moldau.broker.share")
class ShareRestartTest {
    private static final Duration LONG = Duration.ofSeconds(60);
    private static final TopicPartition QUIET = new TopicPartition("quiet", 0);
    private static final TopicPartition STATE = new TopicPartition("__share_group_state", 0);

    @Test
    void whereItBeganAndWhatItAcceptedStayAndLocksDoNot(@TempDir Path home) throws Exception {
        String address = "127.0.0.1:" + FreePort.next();
        var settings = Map.of("listeners", "PLAINTEXT://" + address + ",CONTROLLER://127.0.0.1:" + FreePort.next(),
                // Kafka needs no three brokers without a persister, and neither does this node.
                "group.share.persister.class.name", "", "share.coordinator.state.topic.replication.factor", "3",
                "share.coordinator.state.topic.num.partitions", "1", "moldau.share.kafka.defaults", "true",
                "share.coordinator.state.topic.prune.interval.ms", "100",
                "share.coordinator.cold.partition.snapshot.interval.ms", "100");
        Map<String, Object> cluster = Map.of("bootstrap.servers", address);
        try (Admin admin = Admin.create(cluster);
                var producer = new KafkaProducer<>(cluster, new StringSerializer(), new StringSerializer());
                var worker = new KafkaShareConsumer<>(
                        Map.of("bootstrap.servers", address, "group.id", "g", "fetch.max.wait.ms", 50),
                        new StringDeserializer(), new StringDeserializer())) {
            try (var _ = TestNode.alone(home, settings)) {
                admin.createTopics(List.of(new NewTopic("busy", 1, (short) 1), new NewTopic("quiet", 1, (short) 1)))
                        .all().get();
                producer.send(new ProducerRecord<>("quiet", "before the group")).get();
                worker.subscribe(List.of("busy", "quiet"));
                while (!hasBegun(admin)) assertEquals(Set.of(), values(worker, Duration.ofMillis(50)));
                for (String each : List.of("accepted", "locked")) {
                    producer.send(new ProducerRecord<>("busy", each)).get();
                    assertEquals(Set.of(each), values(worker, LONG));
                }
                producer.send(new ProducerRecord<>("quiet", "unread")).get();
                // Two partitions were initialized and begun, and one record was accepted.
                while (admin.listOffsets(Map.of(STATE, OffsetSpec.earliest())).all().get().get(STATE).offset() < 5) {
                    Thread.sleep(20);
                }
            }
            try (var _ = TestNode.alone(home, settings)) {
                assertTrue(worker.commitSync().values().iterator().next().isPresent(), "the lock is gone");
                var again = new TreeSet<String>();
                while (again.size() < 2) again.addAll(values(worker, LONG));
                assertEquals(Set.of("locked", "unread"), again);
                worker.close();
            }
        }
    }

    private static boolean hasBegun(Admin admin) throws Exception {
        var offsets = admin.listShareGroupOffsets(Map.of("g", new ListShareGroupOffsetsSpec())).all().get().get("g");
        return offsets.get(QUIET) != null && !offsets.containsValue(null);
    }

    private static Set<String> values(KafkaShareConsumer<String, String> worker, Duration timeout) {
        var values = new TreeSet<String>();
        worker.poll(timeout).forEach(each -> values.add(each.value()));
        return values;
    }
}
