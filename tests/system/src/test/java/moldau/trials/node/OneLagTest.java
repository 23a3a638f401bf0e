package moldau.trials.node;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import moldau.client.Consumer;
import moldau.client.Event;
import moldau.client.TopicPartition;
import moldau.client.common.serialization.StringDeserializer;
import moldau.client.consumer.AcknowledgeType;
import moldau.client.consumer.KafkaShareConsumer;
import moldau.client.engine.admin.AdminConfigs;
import moldau.client.engine.admin.ClusterAdmin;
import moldau.client.engine.admin.ConfigOp;
import moldau.http.CallerClients;
import moldau.status.ClusterOverview;
import moldau.status.GroupPosition;
import moldau.status.GroupSurvey;
import moldau.status.LagCount;
import moldau.status.LagTotal;
import moldau.test.Moldau;
import moldau.test.MoldauCluster;
import moldau.wire.batch.Header;
import moldau.wire.message.DescribeClusterResponse;
import moldau.wire.message.ShareGroupHeartbeatRequest;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/// Commands, console and warnings have the same lag, on brokers that lead and coordinate different parts.
@Tag("long")
@Tag("services")
@Timeout(180)
class OneLagTest {
    private static final int PARTITIONS = 3;

    private final MoldauCluster nodes = Moldau.builder().topic("jobs", PARTITIONS).startCluster(3);
    private final CallerClients cluster = new CallerClients(nodes.bootstrapServers());
    private final ClusterAdmin admin = cluster.admin();

    @AfterEach
    void stop() {
        cluster.close();
        nodes.close();
    }

    @Test
    void jobsThatAreFinishedOrNotDueAreNoLag() throws Exception {
        admin.configs().alter(AdminConfigs.GROUP, "g", Map.of("share.auto.offset.reset", "earliest",
                        "moldau.share.not.before.header", "at", "moldau.share.order.by.key", "true",
                        "moldau.share.retry.backoff.ms", "3600000", "moldau.share.retry.backoff.max.ms", "3600000")
                .entrySet().stream().map(it -> new ConfigOp(it.getKey(), ConfigOp.SET, it.getValue()))
                .toList());
        write("reminder", Header.of("at", Instant.now().plus(Duration.ofDays(1)).toString()));
        for (String key : List.of("reminder", "fails", "works")) write(key);
        try (var worker = new KafkaShareConsumer<>(Map.<String, Object>of("group.id", "g",
                "bootstrap.servers", nodes.bootstrapServers(), "share.acknowledgement.mode", "explicit"),
                new StringDeserializer(), new StringDeserializer())) {
            worker.subscribe(List.of("jobs"));
            for (int done = 0; done < 2 * PARTITIONS; worker.commitSync()) {
                for (var it : worker.poll(Duration.ofMillis(100))) {
                    worker.acknowledge(it, it.key().equals("works") ? AcknowledgeType.ACCEPT : AcknowledgeType.RELEASE);
                    done++;
                }
            }
        }
        var position = GroupPosition.ofQueue(admin, "g");
        awaitLag(0, position);
        assertEquals(new LagTotal(0, false, 3 * PARTITIONS, 0, false, -1), LagTotal.of(LagCount.of(admin, position)));

        write("overdue", Header.of("at", Instant.now().minus(Duration.ofHours(1)).toString()));
        awaitLag(PARTITIONS, position);
        assertEquals(1, Duration.ofMillis(LagTotal.of(LagCount.of(admin, position)).knownBehindMs()).toHours());
    }

    @Test
    void anAssignedPartitionWithoutACommitCountsFromWhereItsMemberBegan() throws Exception {
        write("a");
        write("b");
        admin.groupOffsets().commit("g", Map.of(new TopicPartition("jobs", 0), 2L));
        admin.offsets().deleteRecords(Map.of(new TopicPartition("jobs", 1), 1L)).await().all();
        for (String protocol : List.of("classic", "consumer")) {
            for (var reset : Map.of("earliest", 3, "latest", 0).entrySet()) {
                try (Consumer consumer = Consumer.open(Map.of("bootstrap.servers", nodes.bootstrapServers(),
                        "group.id", "g", "group.protocol", protocol, "enable.auto.commit", "false",
                        "auto.offset.reset", reset.getKey()))) {
                    consumer.subscribe(List.of("jobs"));
                    while (consumer.assignment().size() < PARTITIONS) consumer.poll(Duration.ofMillis(50));
                    var position = GroupPosition.of(admin, admin.groups().describe("g"));
                    while (LagTotal.of(LagCount.of(admin, position)).hasUnknownLag()) {
                        consumer.poll(Duration.ofMillis(50));
                    }
                    awaitLag(reset.getValue(), position);
                }
            }
        }
    }

    @Test
    void aQueueThatHasNeverFetchedCountsFromWhereItWouldBegin() throws Exception {
        write("old");
        cluster.producer().send(new Event("jobs", 0, Event.NOW, null, null, List.of())).join();
        var join = ShareGroupHeartbeatRequest.DEFAULT.withGroupId("g").withMemberId("idle")
                .withSubscribedTopicNames(List.of("jobs"));
        var links = admin.links();
        ConsoleOfTwo.await(PARTITIONS, () -> {
            links.await(links.ask(links.broker(admin.groups().coordinator("g").id()), join));
            return GroupPosition.ofQueue(admin, "g").partitions().size();
        });
        var position = GroupPosition.ofQueue(admin, "g");
        assertEquals(Map.of(), position.offsets());
        for (var each : Map.of("earliest", PARTITIONS + 1, "by_duration:PT1H", 1, "latest", 0).entrySet()) {
            admin.configs().alter(AdminConfigs.GROUP, "g",
                    List.of(new ConfigOp("share.auto.offset.reset", ConfigOp.SET, each.getKey())));
            awaitLag(each.getValue(), position);
        }
    }

    /// Writes a record that is five hours old to each partition.
    private void write(String key, Header... headers) {
        long timeMs = Instant.now().minus(Duration.ofHours(5)).toEpochMilli();
        for (int i = 0; i < PARTITIONS; i++) {
            cluster.producer().send(new Event("jobs", i, timeMs, key.getBytes(UTF_8), null, List.of(headers))).join();
        }
    }

    private void awaitLag(long records, GroupPosition position) throws Exception {
        List<Integer> brokers =
                admin.nodes().describe().brokers().stream().map(DescribeClusterResponse.Broker::brokerId).toList();
        ConsoleOfTwo.await(Collections.nCopies(3, records), () -> List.of(
                LagTotal.of(LagCount.of(admin, position)).knownRecords(),
                new ClusterOverview(() -> admin, cluster::recordTimes).next().groups().getFirst().records(),
                new GroupSurvey(cluster::recordTimes).look(admin, brokers).all().getFirst().lag()));
    }
}
