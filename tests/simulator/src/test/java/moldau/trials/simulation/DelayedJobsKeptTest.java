package moldau.trials.simulation;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import moldau.client.Event;
import moldau.client.Producer;
import moldau.client.TopicPartition;
import moldau.client.engine.producer.PlainProducer;
import moldau.client.engine.share.ShareWorker;
import moldau.state.cluster.ConfigResource;
import moldau.wire.batch.Header;
import moldau.wire.message.AlterPartitionReassignmentsRequest;
import moldau.wire.message.CreateTopicsRequest;
import moldau.wire.message.IncrementalAlterConfigsRequest;
import moldau.wire.message.ListOffsetsRequest;
import moldau.wire.message.ListOffsetsResponse;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// A job that the broker holds back is delivered at its time, whatever happens to its log and its leader meanwhile.
@Tag("long")
class DelayedJobsKeptTest extends TieredNodeFixture {
    private static final String GROUP = "billing";
    private static final long DELAY_MS = 60_000;
    private static final int JOB_BYTES = 1_000;
    private static final byte RELEASE = 2;

    private Producer producer;
    private ShareWorker<Long> worker;

    @Override
    Map<String, String> commonSettings() {
        return Map.of("log.retention.check.interval.ms", "1000", "log.initial.task.delay.ms", "0", "log.roll.ms", "500",
                "log.cleaner.backoff.ms", "1000", "log.cleaner.dedupe.buffer.size", "2000000",
                "offsets.topic.num.partitions", "1", "share.coordinator.state.topic.num.partitions", "1");
    }

    @ParameterizedTest
    @ValueSource(strings = {"retention.ms=5000", "retention.bytes=0",
        "retention.ms=15000 remote.storage.enable=true local.retention.ms=2000"})
    void retentionWaitsOnEveryReplicaAndWithoutWorkers(String settings) {
        begin(settings, "moldau.share.not.before.header=at");
        worker.unsubscribe(Duration.ZERO);
        send(0, "expires");
        long dueMs = clients.clock().wallMs() + DELAY_MS;
        send(dueMs, "reminder");
        send(dueMs, "another");
        universe.run(30 * SECOND);
        assertEquals(1, earliest());

        letTheFollowerLead();
        worker.subscribe(List.of(TOPIC));

        assertEquals(List.of(), workUntil(dueMs));
        assertEquals(List.of(1L, 2L), workUntil(dueMs + 20_000));
        assertEquals(3, earliest());
    }

    @ParameterizedTest
    @ValueSource(strings = {"retention.ms=5000", "retention.bytes=0",
        "retention.ms=15000 remote.storage.enable=true local.retention.ms=2000"})
    void retentionWaitsForTheFirstWorker(String settings) {
        beginWithoutWorker(settings, "moldau.share.not.before.header=at");
        universe.run(2 * SECOND);
        send(0, "expires");
        long dueMs = clients.clock().wallMs() + DELAY_MS;
        send(dueMs, "reminder");
        universe.run(30 * SECOND);
        assertEquals(1, earliest());

        letTheFollowerLead();
        startWorker();
        assertEquals(List.of(), workUntil(dueMs));
        assertEquals(List.of(1L), workUntil(dueMs + 20_000));
        assertEquals(2, earliest());
    }

    @Test
    void aTopicThatNeverGetsAWorkerExceedsItsSizeLimitForAnHour() {
        beginWithoutWorker("retention.bytes=0", "moldau.share.not.before.header=at");
        universe.run(2 * SECOND);
        send(clients.clock().wallMs() + Duration.ofDays(300).toMillis(), "departure");
        universe.run(3_590 * SECOND);
        assertEquals(0, earliest());
        universe.run(20 * SECOND);
        assertEquals(1, earliest());
    }

    @ParameterizedTest
    @ValueSource(strings = {"segment.ms=500", "segment.ms=500 retention.bytes=-1"})
    void aRetentionThatNobodyHasSetWaitsForTheFirstWorkerBeyondAWeek(String settings) {
        beginWithoutWorker(settings, "moldau.share.not.before.header=at");
        universe.run(2 * SECOND);
        send(0, "expires");
        send(clients.clock().wallMs() + Duration.ofDays(300).toMillis(), "renewal");
        for (int week = 0; week < 3; week++) {
            for (String each : List.of("node", "second")) {
                universe.host(each).clock().jumpWall(Duration.ofDays(8).toMillis());
            }
            universe.run(10 * SECOND);
            assertEquals(1, earliest());
        }
    }

    @Test
    void aTimeInMicrosecondsDoesNotStopRetention() {
        begin("retention.ms=5000", "moldau.share.not.before.header=at");
        send(1_000 * clients.clock().wallMs(), "mistake");
        universe.run(10 * SECOND);

        assertEquals(1, earliest());
    }

    @Test
    void anAbandonedGroupKeepsADueJobForAnHour() {
        begin("retention.ms=5000", "moldau.share.not.before.header=at");
        worker.unsubscribe(Duration.ZERO);
        send(clients.clock().wallMs() - Duration.ofHours(1).toMillis() + 20_000, "overdue");
        universe.run(15 * SECOND);
        assertEquals(0, earliest());
        universe.run(10 * SECOND);

        assertEquals(1, earliest());
    }

    @Test
    void backoffOutlastsRetentionAndTheLeader() {
        begin("retention.ms=5000", "moldau.share.retry.backoff.ms=" + DELAY_MS);
        send(0, "fails");
        for (int i = 0; i < 20 && worker.poll(Duration.ZERO).isEmpty(); i++) universe.run(SECOND / 10);
        assertTrue(worker.acknowledge(new TopicPartition(TOPIC, 0), 0, true, RELEASE));
        long dueMs = clients.clock().wallMs() + DELAY_MS;
        assertEquals(List.of(), workUntil(dueMs - DELAY_MS / 2));

        letTheFollowerLead();

        assertEquals(List.of(), workUntil(dueMs));
        assertEquals(List.of(0L), workUntil(dueMs + 3_000));
    }

    @Test
    void aJobIsFoundAfterCompactionHasMovedItWithinItsBatch() {
        begin("cleanup.policy=compact min.cleanable.dirty.ratio=0", "moldau.share.not.before.header=at");
        long dueMs = clients.clock().wallMs() + DELAY_MS / 2;
        send(dueMs, "replaced", "moves", "moves too");
        assertEquals(List.of(), workUntil(clients.clock().wallMs() + 2_000));
        send(dueMs, "replaced");
        send(dueMs, "rolls");

        assertEquals(List.of(), workUntil(dueMs));
        assertEquals(List.of(1L, 2L, 3L, 4L), workUntil(dueMs + 3_000));
    }

    /// Starts two brokers with a replica each, and a worker.
    private void begin(String topicSettings, String groupSetting) {
        beginWithoutWorker(topicSettings, groupSetting);
        startWorker();
    }

    private void beginWithoutWorker(String topicSettings, String groupSetting) {
        start(1 << 20);
        startSecondBroker(Map.of());
        ask(IncrementalAlterConfigsRequest.DEFAULT.withResources(List.of(new IncrementalAlterConfigsRequest.Resource(
                ConfigResource.GROUP, GROUP, pairs(groupSetting + " share.auto.offset.reset=earliest")
                        .map(it -> new IncrementalAlterConfigsRequest.Config(it[0], (byte) 0, it[1])).toList()))));
        createTopic(CreateTopicsRequest.Topic.DEFAULT.withName(TOPIC).withNumPartitions(-1)
                .withReplicationFactor((short) -1)
                .withConfigs(pairs(topicSettings).map(it -> new CreateTopicsRequest.Config(it[0], it[1])).toList())
                .withAssignments(List.of(new CreateTopicsRequest.Assignment(0, List.of(2, 1)))));
        producer = PlainProducer.open(clients, Map.of("bootstrap.servers", "node:9092", "linger.ms", "50"));
        producer.learn(TOPIC);
    }

    private void startWorker() {
        worker = new ShareWorker<>(clients, Map.of("bootstrap.servers", "node:9092", "group.id", GROUP),
                (_, _, at, _) -> at.offset(), () -> { });
        worker.subscribe(List.of(TOPIC));
        workUntil(clients.clock().wallMs() + 10_000);
    }

    private static Stream<String[]> pairs(String settings) {
        return Stream.of(settings.split(" ")).map(each -> each.split("="));
    }

    /// Writes one batch into a segment of its own.
    private void send(long dueMs, String... keys) {
        clients.loops().data(0).insist(() -> {
            for (String each : keys) {
                producer.send(new Event(TOPIC, 0, Event.NOW, each.getBytes(US_ASCII), new byte[JOB_BYTES],
                        List.of(new Header("at", US_ASCII.encode(Long.toString(dueMs))))));
            }
        });
        universe.run(SECOND);
    }

    /// Returns the offsets of the jobs that the worker has accepted before that time.
    private List<Long> workUntil(long wallMs) {
        var taken = new ArrayList<Long>();
        while (clients.clock().wallMs() < wallMs) {
            worker.poll(Duration.ZERO).values().forEach(taken::addAll);
            worker.acceptRest();
            universe.run(SECOND / 5);
        }
        return taken;
    }

    private void letTheFollowerLead() {
        ask(AlterPartitionReassignmentsRequest.DEFAULT.withTopics(List.of(new AlterPartitionReassignmentsRequest.Topic(
                TOPIC, List.of(new AlterPartitionReassignmentsRequest.Partition(0, List.of(1)))))));
        universe.run(2 * SECOND);
    }

    /// As broker 1 has it, whether it leads or follows.
    private long earliest() {
        var topic = new ListOffsetsRequest.Topic(TOPIC, List.of(new ListOffsetsRequest.Partition(0, -1, -2)));
        var response = (ListOffsetsResponse) ask(
                ListOffsetsRequest.DEFAULT.withReplicaId(-2).withTopics(List.of(topic)).withTimeoutMs(10_000));
        return response.topics().getFirst().partitions().getFirst().offset();
    }
}
