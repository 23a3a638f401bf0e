package moldau.test;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import moldau.client.TopicPartition;
import moldau.client.common.serialization.ByteArraySerializer;
import moldau.client.consumer.KafkaConsumer;
import moldau.client.producer.KafkaProducer;
import moldau.client.producer.ProducerRecord;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// A consumer whose partitions are together much further behind than `fetch.max.bytes`.
@Timeout(120)
class ConsumerBacklogTest {

    private static final int PARTITIONS = 40;
    private static final int BUDGET_BYTES = 400_000;

    private final long[] next = new long[PARTITIONS];
    private Moldau node;
    private KafkaConsumer<Integer, Integer> consumer;
    private long deserializedBytes;
    private long returnedBytes;

    private void fill(int sessions, String codec, int records, int recordBytes) {
        node = Moldau.builder().setting("max.incremental.fetch.session.cache.slots", sessions)
                .topic("t", PARTITIONS).start();
        Map<String, Object> settings = Map.of("bootstrap.servers", node.bootstrapServers(), "linger.ms", 60_000,
                "compression.type", codec, "batch.size", codec.equals("none") ? 8_000 : 1_000_000);
        try (var producer = new KafkaProducer<>(settings, new ByteArraySerializer(), new ByteArraySerializer())) {
            for (int i = 0; i < PARTITIONS * records; i++) {
                producer.send(new ProducerRecord<>("t", i / records, null, new byte[recordBytes]));
            }
        }
        consumer = new KafkaConsumer<>(Map.of("bootstrap.servers", node.bootstrapServers(), "fetch.max.wait.ms", 10,
                "auto.offset.reset", "earliest", "max.poll.records", 7, "fetch.max.bytes", BUDGET_BYTES,
                "max.partition.fetch.bytes", 30_000), (_, _) -> 0, (_, value) -> {
                    deserializedBytes += value.length;
                    return value.length;
                });
        consumer.assign(IntStream.range(0, PARTITIONS).mapToObj(i -> new TopicPartition("t", i)).toList());
        consumer.assignment().forEach(consumer::position);
    }

    @AfterEach
    void close() {
        consumer.close();
        node.close();
    }

    private List<TopicPartition> poll() {
        var records = consumer.poll(Duration.ofMillis(100));
        for (var each : records) {
            assertEquals(next[each.partition()]++, each.offset());
            returnedBytes += each.value();
        }
        return List.copyOf(records.partitions());
    }

    private double metric(String name) {
        return consumer.metrics().values().stream().filter(each -> each.metricName().name().equals(name))
                .mapToDouble(each -> (double) each.metricValue()).max().orElseThrow();
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1_000})
    void allPartitionsTakeTurnsWithinTheBudget(int sessions) {
        fill(sessions, "none", 200, 1_000);
        while (Arrays.stream(next).anyMatch(each -> each == 0)) {
            poll();
            // A round trip gives the fetches time to get ahead, as a slow program does.
            consumer.endOffsets(List.of(new TopicPartition("t", 0)));
            double fetchedBytes = metric("fetch-size-avg") * metric("fetch-total");
            assertTrue(returnedBytes == 0 || fetchedBytes - returnedBytes < BUDGET_BYTES, fetchedBytes + " bytes");
        }
        assertTrue(Arrays.stream(next).allMatch(each -> each < 200), Arrays.toString(next));
    }

    @ParameterizedTest
    @ValueSource(strings = {"none", "zstd"})
    void pausedPartitionsStarveNoOtherAndLoseNothing(String codec) {
        fill(1_000, codec, 150, 1_000);
        while (consumer.paused().size() < PARTITIONS) consumer.pause(poll());
        consumer.resume(consumer.assignment());
        while (Arrays.stream(next).sum() < PARTITIONS * 150) poll();
        assertEquals(PARTITIONS * 150_000, returnedBytes);
    }

    @Test
    void batchesAreDecompressedPieceByPiece() {
        fill(1_000, "lz4", 50, 10_000);
        while (Arrays.stream(next).sum() < PARTITIONS * 50) {
            poll();
            assertTrue(deserializedBytes - returnedBytes < BUDGET_BYTES, deserializedBytes + " bytes");
        }
    }

    @Test
    void recordsThatAreLargerThanTheBudgetGetThrough() {
        fill(1_000, "none", 1, BUDGET_BYTES + 1);
        while (Arrays.stream(next).sum() < PARTITIONS) poll();
        assertEquals(PARTITIONS * (BUDGET_BYTES + 1), returnedBytes);
    }
}
