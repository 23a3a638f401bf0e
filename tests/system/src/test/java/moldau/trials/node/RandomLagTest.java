package moldau.trials.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import moldau.client.engine.admin.ClusterAdmin;
import moldau.client.Event;
import moldau.client.Producer;
import moldau.client.TopicPartition;
import moldau.client.net.Wait;
import moldau.status.GroupPosition;
import moldau.status.LagCount;
import moldau.status.PartitionLag;
import moldau.test.Moldau;
import moldau.test.MoldauCluster;
import org.apache.kafka.clients.consumer.CloseOptions;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// In a random history of consumers and restarts, each lag that is reported equals a model's, or is unknown. The
/// consumers are Apache's, and fetch ahead of what they finish. `-Dlag.seed=SEED` draws another history.
@Tag("long")
@Tag("slow")
@Tag("services")
class RandomLagTest {
    private static final long SEED = Long.getLong("lag.seed", 1);
    private static final int PARTITIONS = 3;
    private static final int STEPS = 40;

    private enum Habit { HEALTHY, SLOW, STUCK, GONE }

    private final Random random = new Random(SEED);
    private final long[] ends = new long[PARTITIONS];
    private final List<Reader> readers = new ArrayList<>();
    private int samples;
    private int unknown;

    /// The only member of a group. The model is where it has finished, whether or not it has committed that.
    private final class Reader implements AutoCloseable {
        final String group;
        final KafkaConsumer<byte[], byte[]> consumer;
        final long[] finished = new long[PARTITIONS];
        Habit habit;

        Reader(String group, Habit habit, boolean isFromLatest, String brokers) {
            this.group = group;
            this.habit = habit;
            consumer = new KafkaConsumer<>(Map.of("bootstrap.servers", brokers, "group.id", group, "client.id", group,
                    "enable.auto.commit", false, "auto.offset.reset", isFromLatest ? "latest" : "earliest",
                    "session.timeout.ms", 300_000, "heartbeat.interval.ms", 500, "fetch.max.wait.ms", 50),
                    new ByteArrayDeserializer(), new ByteArrayDeserializer());
            consumer.subscribe(List.of("orders"));
            while (consumer.assignment().isEmpty()) consumer.poll(Duration.ofMillis(20));
            consumer.assignment().forEach(consumer::position);
            if (isFromLatest) System.arraycopy(ends, 0, finished, 0, PARTITIONS);
        }

        void step() {
            if (habit == Habit.GONE) return;
            consumer.poll(Duration.ofMillis(20));
            if (habit == Habit.STUCK) return;
            var offsets = new HashMap<org.apache.kafka.common.TopicPartition, OffsetAndMetadata>();
            for (var each : consumer.assignment()) {
                int i = each.partition();
                finished[i] = Math.min(consumer.position(each), habit == Habit.SLOW ? finished[i] + 1 : Long.MAX_VALUE);
                offsets.put(each, new OffsetAndMetadata(finished[i]));
            }
            consumer.commitSync(offsets);
        }

        @Override
        public void close() {
            if (habit != Habit.GONE) consumer.close(CloseOptions.timeout(Duration.ofSeconds(5)));
            habit = Habit.GONE;
        }
    }

    @Test
    void theLagIsRightOrUnknown() {
        try (MoldauCluster nodes = Moldau.builder().setting("group.initial.rebalance.delay.ms", 0)
                        .topic("orders", PARTITIONS).startCluster(3);
                ClusterAdmin admin = ClusterAdmin.open(Map.of("bootstrap.servers", nodes.bootstrapServers()));
                Producer producer = Producer.open(Map.of("bootstrap.servers", nodes.bootstrapServers()))) {
            try {
                for (int i = 0; i < PARTITIONS; i++) write(producer, i);
                for (int i = 0; i < 12; i++) {
                    // The first two never finish a record, so only their fetches show where they began.
                    Habit habit = i < 2 ? Habit.STUCK : i % 2 == 0 ? Habit.HEALTHY : Habit.SLOW;
                    readers.add(new Reader("group-" + i, habit, i % 3 == 1, nodes.bootstrapServers()));
                    readers.getLast().step();
                }
                for (int step = 0; step < STEPS; step++) {
                    write(producer, random.nextInt(PARTITIONS));
                    if (step > 5 && random.nextInt(8) == 0) restart(nodes.nodes().get(random.nextInt(3)), admin);
                    Reader changing = readers.get(random.nextInt(2, readers.size()));
                    if (random.nextInt(10) == 0) changing.close();
                    else if (changing.habit != Habit.GONE) changing.habit = Habit.values()[random.nextInt(3)];
                    readers.forEach(Reader::step);
                    for (Reader each : readers) compare(admin, each, step);
                }
            } finally {
                readers.forEach(Reader::close);
            }
        }
        System.out.println(unknown + " of " + samples + " samples were unknown");
        assertTrue(unknown < samples / 10, "seed " + SEED + ": " + unknown + " of " + samples + " are unknown");
    }

    private void write(Producer producer, int partition) {
        for (int i = random.nextInt(5); i >= 0; i--, ends[partition]++) {
            producer.send(new Event("orders", partition, Event.NOW, null, new byte[1], List.of())).join();
        }
    }

    private void restart(Moldau node, ClusterAdmin admin) {
        if (random.nextBoolean()) node.kill();
        else node.stop();
        node.restart();
        assertTrue(Wait.inRealTime().upTo(120_000).until(() -> List.of("orders", "__consumer_offsets").stream()
                .allMatch(topic -> admin.topics().find(topic).partitions().stream()
                        .allMatch(each -> each.isrNodes().size() == each.replicaNodes().size()))));
    }

    private void compare(ClusterAdmin admin, Reader reader, int step) {
        var lags = new HashMap<TopicPartition, Long>();
        for (PartitionLag each : LagCount.of(admin, GroupPosition.of(admin, admin.groups().describe(reader.group)))) {
            lags.put(each.partition(), each.records());
        }
        for (int i = 0; i < PARTITIONS; i++, samples++) {
            Long reported = lags.get(new TopicPartition("orders", i));
            if (reported != null && reported == PartitionLag.UNKNOWN) {
                unknown++;
            } else {
                assertEquals(ends[i] - reader.finished[i], reported,
                        "seed " + SEED + ", step " + step + ", " + reader.group + ", partition " + i);
            }
        }
    }
}
