package moldau.client;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import moldau.base.sim.Universe;
import moldau.base.sim.Weather;
import moldau.client.engine.consumer.PlainConsumer;
import moldau.wire.Errors;
import moldau.wire.batch.BatchBuilder;
import moldau.wire.batch.Head;
import moldau.wire.message.FetchRequest;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/// Our consumer against brokers that answer as the test says.
class ConsumerTest {
    private static final long SECOND = 1_000_000_000L;
    private static final TopicPartition FIRST = new TopicPartition("t", 0);

    private final Universe universe = new Universe(6, Weather.CALM);
    private final ScriptedTopic topic = new ScriptedTopic(universe);
    private final List<String> read = new ArrayList<>();
    private Consumer consumer;

    @BeforeEach
    void start() {
        try (var builder = new BatchBuilder()) {
            builder.append(1, null, "v".getBytes(UTF_8));
            topic.batch = builder.build(Head.DEFAULT);
        }
        consumer = PlainConsumer.open(universe.host("consumer").boot(1), Map.of(
                "bootstrap.servers", topic.leader.endpoint().toString(), "client.rack", "b",
                "metadata.max.age.ms", "5000"));
        consumer.assign(List.of(FIRST));
        consumer.seek(FIRST, 0);
    }

    private boolean poll() {
        for (Received each : consumer.poll(Duration.ZERO)) read.add(new String(each.value(), UTF_8));
        return !read.isEmpty();
    }

    @Test
    void itReadsWhereTheLeaderSaysThatItIsNearer() {
        topic.nearest = 2;

        assertTrue(universe.runUntil(this::poll, 10 * SECOND));

        assertEquals(List.of("v"), read);
    }

    @Test
    void itGoesBackToTheLeaderWhenTheNearReplicaIsGone() {
        topic.nearest = 2;
        universe.host("near").kill();
        universe.after(3 * SECOND, () -> topic.nearest = -1);

        assertTrue(universe.runUntil(this::poll, 60 * SECOND));

        assertEquals(List.of("v"), read);
    }

    @Test
    void aCorruptBatchIsFetchedAgainAndNeverSkipped() {
        ByteBuffer intact = topic.batch;
        topic.batch = ByteBuffer.allocate(intact.remaining()).put(intact.duplicate()).flip();
        topic.batch.put(topic.batch.limit() - 2, (byte) 'w');

        Refused refused = assertThrows(Refused.class, this::pollForAMinute);
        assertEquals(Errors.CORRUPT_MESSAGE, refused.code());
        assertEquals(0, consumer.position(FIRST));

        topic.batch = intact;
        pollForAMinute();
        assertEquals(List.of("v"), read);
    }

    @Test
    void aPausedPartitionKeepsAPositionThatIsOutOfRange() {
        consumer.seek(FIRST, 99);
        universe.runUntil(() -> {
            poll();
            return topic.leader.heard().stream().anyMatch(each -> each.request() instanceof FetchRequest);
        }, 10 * SECOND);
        consumer.pause(List.of(FIRST));

        pollForAMinute();

        assertEquals(99, consumer.next(FIRST).offset());
    }

    /// A backoff ends without an event, so the consumer is also polled once a second.
    private void pollForAMinute() {
        for (int i = 1; i <= 60; i++) universe.after(i * SECOND, () -> {});
        universe.runUntil(this::poll, 60 * SECOND);
    }

    @Test
    void partitionsAddedLaterAreReadFromTheirStart() {
        consumer.assignAdded("t", 1);
        topic.partitions = 2;

        universe.runUntil(() -> {
            poll();
            return consumer.assignment().size() == 2;
        }, 20 * SECOND);

        assertEquals(Set.of(FIRST, new TopicPartition("t", 1)), consumer.assignment());
    }

    @Test
    void withoutAPolicyTheProgramSaysWhereToBeginBeforeItPolls() {
        var strict = PlainConsumer.open(universe.host("strict").boot(1), Map.of(
                "bootstrap.servers", topic.leader.endpoint().toString(), "auto.offset.reset", "none"));
        strict.assign(List.of(FIRST));
        for (int i = 0; i < 2; i++) assertThrows(Refused.class, () -> strict.poll(Duration.ZERO));
        strict.seek(FIRST, 0);

        assertTrue(universe.runUntil(() -> !strict.poll(Duration.ZERO).isEmpty(), 10 * SECOND));
    }
}
