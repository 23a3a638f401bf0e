package moldau.test;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.util.Map;
import java.util.stream.IntStream;
import moldau.client.TopicPartition;
import moldau.client.common.serialization.ByteArraySerializer;
import moldau.client.consumer.KafkaConsumer;
import moldau.client.producer.KafkaProducer;
import moldau.client.producer.ProducerRecord;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/// A consumer with a backlog, whose broker takes 40 ms to respond.
@Tag("long")
@Timeout(120)
class DistantConsumerTest {
    private static final int PARTITIONS = 24;
    private static final int RECORDS = 40_000;
    private static final int RECORD_BYTES = 1_000;
    private static final int BUDGET_BYTES = 12 << 20;

    @Test
    void responsesGrowToNearlyHalfOfTheBudgetAndAllTogetherStayWithinIt() {
        try (Moldau node = Moldau.builder().topic("t", PARTITIONS).start(); var consumer = consumerOfBacklog(node)) {
            node.delayAnswers(RequestKind.FETCH, Duration.ofMillis(40));
            long[] next = new long[PARTITIONS];

            for (int read = 0; read < RECORDS;) {
                for (var each : consumer.poll(Duration.ofMillis(100))) {
                    assertEquals(next[each.partition()]++, each.offset());
                    read++;
                }
                double heldBytes = metric(consumer, "fetch-size-avg") * metric(consumer, "fetch-total")
                        - read * RECORD_BYTES;
                assertTrue(read == 0 || heldBytes < BUDGET_BYTES, heldBytes + " bytes");
            }

            assertEquals(0.45, metric(consumer, "fetch-size-max") / BUDGET_BYTES, 0.05);
        }
    }

    private static KafkaConsumer<Integer, Integer> consumerOfBacklog(Moldau node) {
        try (var producer = new KafkaProducer<>(Map.of("bootstrap.servers", node.bootstrapServers()),
                new ByteArraySerializer(), new ByteArraySerializer())) {
            for (int i = 0; i < RECORDS; i++) {
                producer.send(new ProducerRecord<>("t", i % PARTITIONS, null, new byte[RECORD_BYTES]));
            }
        }
        // With this timeout, a busy machine does not look like a slow link.
        var consumer = new KafkaConsumer<Integer, Integer>(Map.of("bootstrap.servers", node.bootstrapServers(),
                "auto.offset.reset", "earliest", "fetch.max.bytes", BUDGET_BYTES, "request.timeout.ms", 600_000),
                (_, _) -> 0, (_, _) -> 0);
        consumer.assign(IntStream.range(0, PARTITIONS).mapToObj(i -> new TopicPartition("t", i)).toList());
        return consumer;
    }

    private static double metric(KafkaConsumer<?, ?> consumer, String name) {
        return consumer.metrics().values().stream().filter(each -> each.metricName().name().equals(name))
                .mapToDouble(each -> (double) each.metricValue()).max().orElseThrow();
    }
}
