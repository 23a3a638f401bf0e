package moldau.server;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import moldau.client.Event;
import moldau.client.Producer;
import moldau.client.common.serialization.ByteArrayDeserializer;
import moldau.client.consumer.AcknowledgeType;
import moldau.client.consumer.KafkaShareConsumer;
import moldau.client.engine.admin.AdminConfigs;
import moldau.client.engine.admin.ClusterAdmin;
import moldau.client.engine.admin.ConfigOp;
import moldau.client.engine.admin.TopicSpec;
import moldau.wire.batch.Header;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// What the console says of a share group and of a tiered topic.
@Tag("long")
@Timeout(180)
@Tag("services")
class ConsoleFiguresTest {
    private static final int RECORD_BYTES = 600_000;

    @TempDir
    Path directory;

    @Test
    void aQueueShowsItsDeliveriesAndATieredTopicItsWholeSize() throws Exception {
        try (NodeServer server = NodeServer.startDevelopment(Map.of("log.dirs", directory + "/data",
                        "listeners", "PLAINTEXT://127.0.0.1:0,CONTROLLER://127.0.0.1:0",
                        "moldau.http.listeners", "http://127.0.0.1:0", "offsets.topic.num.partitions", "1",
                        "share.coordinator.state.topic.num.partitions", "1", "remote.log.storage.system.enable", "true",
                        "rsm.config.storage.root", Files.createDirectory(directory.resolve("tier")).toString(),
                        "rlmm.config.remote.log.metadata.topic.num.partitions", "1",
                        "remote.log.manager.task.interval.ms", "100"));
                ClusterAdmin admin = ClusterAdmin.open(server.clientSettings());
                Producer producer = Producer.open(server.clientSettings())) {
            var console = new HttpProbe(server);
            admin.topics().create(new TopicSpec("tiered", 1, (short) 1, Map.of("remote.storage.enable", "true",
                    "segment.bytes", "1048576", "local.retention.bytes", "1")), false);
            for (int i = 0; i < 3; i++) producer.send(Event.of("tiered", null, new byte[RECORD_BYTES])).join();
            work(server, admin, producer);

            console.await("/api/groups/workers", "\"queue\":{\"unfinished\":1,\"redeliveries\":1,\"deliveryLimit\":5",
                    "\"deadLetterTopic\":\"dlq.jobs\",\"deadLetters\":1");
            console.await("/api/topics/dlq.jobs/records", "mail", "t-1");
            admin.configs().alter(AdminConfigs.TOPIC, "dlq.jobs",
                    List.of(new ConfigOp("errors.deadletterqueue.group.enable", ConfigOp.SET, "false")));
            console.await("/api/groups/workers", "dlq.jobs lacks");
            console.await("/api/groups", "\"name\":\"workers\",\"kind\":\"share\",\"state\":\"Empty\"");
            console.await("/metrics", "share_group_count{state=\"Empty\"} 1", "num_partitions{state=\"active\"} 1");

            String topic = console.await("/api/topics/tiered", "\"remoteBytes\":1200");
            assertEquals(3, Long.parseLong(topic.replaceAll(".*?\"bytes\":(\\d+).*", "$1")) / RECORD_BYTES, topic);
            console.await("/api/topics", "\"bytes\":1800");
        }
    }

    /// Accepts one job, rejects one and releases one.
    private static void work(NodeServer server, ClusterAdmin admin, Producer producer) {
        admin.topics().create(new TopicSpec("jobs", 1, (short) 1, Map.of()), false);
        admin.topics().create(new TopicSpec("dlq.jobs", 1, (short) 1,
                Map.of("errors.deadletterqueue.group.enable", "true")), false);
        admin.configs().alter(AdminConfigs.GROUP, "workers", List.of(
                new ConfigOp("share.auto.offset.reset", ConfigOp.SET, "earliest"),
                new ConfigOp("errors.deadletterqueue.topic.name", ConfigOp.SET, "dlq.jobs")));
        var job = new Event("jobs", 0, Event.NOW, null, "mail".getBytes(UTF_8), List.of(Header.of("trace", "t-1")));
        var outcomes = List.of(AcknowledgeType.ACCEPT, AcknowledgeType.REJECT, AcknowledgeType.RELEASE);
        for (int i = 0; i < outcomes.size(); i++) producer.send(job).join();
        try (var worker = new KafkaShareConsumer<>(Map.<String, Object>of("group.id", "workers",
                "bootstrap.servers", server.bootstrapServers(), "share.acknowledgement.mode", "explicit"),
                new ByteArrayDeserializer(), new ByteArrayDeserializer())) {
            worker.subscribe(List.of("jobs"));
            for (int done = 0; done < outcomes.size(); worker.commitSync()) {
                for (var each : worker.poll(Duration.ofMillis(100))) {
                    worker.acknowledge(each, outcomes.get((int) each.offset()));
                    done++;
                }
            }
        }
    }
}
