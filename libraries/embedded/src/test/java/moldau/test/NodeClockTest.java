package moldau.test;

import static moldau.test.Clients.admin;
import static moldau.test.Clients.await;
import static moldau.test.Clients.producer;
import static moldau.test.Clients.send;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import moldau.client.Consumer;
import org.apache.kafka.clients.admin.MemberDescription;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.admin.TransactionState;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@ExtendWith(MoldauExtension.class)
class NodeClockTest {
    private static final TopicPartition ORDERS = new TopicPartition("orders", 0);

    @Test
    void aWeekPassesForRetentionAndCostsNoLeadership(Moldau node) throws Exception {
        node.createTopic("orders", 1);
        try (var producer = producer(node.bootstrapServers()); var admin = admin(node.bootstrapServers())) {
            send(producer, "orders", "old");
            node.clock().advance(Duration.ofDays(6));
            assertEquals(0, admin.listOffsets(Map.of(ORDERS,
                    OffsetSpec.earliest())).partitionResult(ORDERS).get().offset());
            node.clock().advance(Duration.ofDays(2));
            await(() -> admin.listOffsets(Map.of(ORDERS,
                    OffsetSpec.earliest())).partitionResult(ORDERS).get().offset() == 1);
            assertTrue(node.life().orElseThrow().shows(image -> image.topic("orders").partition(0).leaderEpoch() == 0));
        }
    }

    @Test
    void retentionIsAppliedAfterALeapThatIsShorterThanItsCheckInterval(Moldau node) throws Exception {
        node.createTopic("orders", 1, Map.of("retention.ms", "10000"));
        try (var producer = producer(node.bootstrapServers()); var admin = admin(node.bootstrapServers())) {
            // The first check after the start is over, and the next one is five minutes away.
            node.clock().advance(Duration.ofMinutes(1));
            producer.send(new ProducerRecord<>("orders", 0, node.clock().now().toEpochMilli(), "k", "old")).get();
            node.clock().advance(Duration.ofSeconds(20));
            assertEquals(1, admin.listOffsets(Map.of(ORDERS, OffsetSpec.earliest())).partitionResult(ORDERS).get()
                    .offset());
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"classic", "consumer"})
    void aLiveMemberStaysAndASilentOneLeaves(String protocol, Moldau node) throws Exception {
        node.createTopic("orders", 2);
        var settings = new HashMap<>(Map.of("bootstrap.servers", node.bootstrapServers(), "group.id", "g",
                "group.protocol", protocol, "enable.auto.commit", "false"));
        if (protocol.equals("classic")) settings.put("heartbeat.interval.ms", "100");
        try (var live = Consumer.open(settings); var silent = Consumer.open(settings);
                var admin = admin(node.bootstrapServers())) {
            live.subscribe(List.of("orders"));
            silent.subscribe(List.of("orders"));
            await(() -> {
                live.poll(Duration.ofMillis(5));
                silent.poll(Duration.ofMillis(5));
                return live.assignment().size() == 1 && silent.assignment().size() == 1;
            });
            silent.closeInGroup();
            node.clock().advance(Duration.ofHours(1));
            var members = admin.describeConsumerGroups(List.of("g")).all().get().get("g").members();
            assertEquals(List.of(live.memberId()), members.stream().map(MemberDescription::consumerId).toList());
            live.commitSync(Map.of(live.assignment().iterator().next(), 0L));
        }
    }

    @Test
    void aTransactionTimesOut(Moldau node) throws Exception {
        node.createTopic("orders", 1);
        try (var producer = producer(node.bootstrapServers(), "transactional.id", "t", "transaction.timeout.ms",
                600_000);
                var admin = admin(node.bootstrapServers())) {
            producer.initTransactions();
            producer.beginTransaction();
            send(producer, "orders", "never committed");
            node.clock().advance(Duration.ofMinutes(11));
            await(() -> admin.describeTransactions(List.of("t")).description("t").get()
                    .state() == TransactionState.COMPLETE_ABORT);
        }
    }

    @Test
    void theDateIsTheTestsAlsoAfterARestart(Moldau node) throws Exception {
        Instant then = Instant.parse("2001-02-03T04:05:06Z");
        node.createTopic("orders", 1, Map.of("message.timestamp.type", "LogAppendTime")).clock().set(then);
        node.restart();
        try (var producer = producer(node.bootstrapServers())) {
            long stamped = producer.send(new ProducerRecord<>("orders", "one")).get().timestamp();
            assertTrue(stamped >= then.toEpochMilli() && stamped <= node.clock().now().toEpochMilli(), "" + stamped);
            assertTrue(node.clock().now().isBefore(then.plusSeconds(3600)));
        }
    }
}
