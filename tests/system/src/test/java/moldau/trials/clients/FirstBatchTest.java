package moldau.trials.clients;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import moldau.client.common.serialization.StringSerializer;
import moldau.client.engine.admin.ClusterAdmin;
import moldau.client.engine.admin.TopicSpec;
import moldau.client.producer.KafkaProducer;
import moldau.client.producer.ProducerRecord;
import moldau.trials.kit.FreePort;
import moldau.trials.kit.TestNode;
import moldau.trials.wire.Wire;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.message.ProduceRequestData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.apache.kafka.common.requests.ProduceResponse;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Which sequence a partition takes from a producer that it does not know.
@Tag("long")
@Tag("libraries")
class FirstBatchTest {
    private static final String LISTENERS =
            "PLAINTEXT://127.0.0.1:" + FreePort.next() + ",CONTROLLER://127.0.0.1:" + FreePort.next();

    @TempDir
    static Path home;

    private static TestNode node;
    private static ClusterAdmin admin;

    @BeforeAll
    static void start() {
        node = TestNode.alone(home, Map.of("auto.create.topics.enable", "false", "listeners", LISTENERS));
        admin = ClusterAdmin.open(Map.of("bootstrap.servers", node.bootstrap()));
    }

    @AfterAll
    static void stop() {
        admin.close();
        node.close();
    }

    @Test
    void onlyALogThatHasHadARecordMayHaveForgottenAProducer() throws IOException {
        create("new");

        assertEquals(Errors.OUT_OF_ORDER_SEQUENCE_NUMBER, produce("new", 7, 16));
        assertEquals(Errors.NONE, produce("new", 7, 0));
        assertEquals(Errors.NONE, produce("new", 8, 16));
    }

    @Test
    void aRefusedFirstBatchIsNotOvertakenEvenIfOthersHaveWrittenMeanwhile() throws IOException {
        assertEquals(Errors.UNKNOWN_TOPIC_OR_PARTITION, produce("late", 7, 0));
        create("late");
        assertEquals(Errors.NONE, produce("late", 8, 0));

        assertEquals(Errors.OUT_OF_ORDER_SEQUENCE_NUMBER, produce("late", 7, 1));
        assertEquals(Errors.NONE, produce("late", 7, 0));
        assertEquals(Errors.NONE, produce("late", 7, 1));
    }

    @Test
    void aProducerGoesOnCountingInATopicThatIsCreatedAgain() throws IOException {
        create("again");
        assertEquals(Errors.NONE, produce("again", 7, 0));
        admin.topics().delete("again");
        create("again");

        assertEquals(Errors.NONE, produce("again", 7, 1));
    }

    /// A broker that was restarted meanwhile does not know that the topic had a former life, and refuses.
    @Test
    void ourProducerStartsOverIfSeveralOfItsBatchesAreRefused() throws Exception {
        create("forgotten");
        try (var producer = new KafkaProducer<>(Map.<String, Object>of("bootstrap.servers", node.bootstrap(),
                "batch.size", 100, "retry.backoff.ms", 5), new StringSerializer(), new StringSerializer())) {
            producer.send(new ProducerRecord<>("forgotten", "in its former life")).get();
            admin.topics().delete("forgotten");
            stop();
            start();
            create("forgotten");

            var sent = IntStream.range(0, 50)
                    .mapToObj(i -> producer.send(new ProducerRecord<>("forgotten", "x".repeat(100) + i))).toList();

            for (int i = 0; i < sent.size(); i++) assertEquals(i, sent.get(i).get(30, TimeUnit.SECONDS).offset());
        }
    }

    private static void create(String topic) {
        admin.topics().create(new TopicSpec(topic, 1, (short) 1, Map.of()), false);
    }

    private static Errors produce(String topic, long producerId, int sequence) throws IOException {
        var partition = new ProduceRequestData.PartitionProduceData().setRecords(MemoryRecords.withIdempotentRecords(
                Compression.NONE, producerId, (short) 0, sequence, new SimpleRecord(new byte[1])));
        var request = new ProduceRequestData().setAcks((short) 1).setTimeoutMs(30_000);
        request.topicData().add(
                new ProduceRequestData.TopicProduceData().setName(topic).setPartitionData(List.of(partition)));
        try (var wire = new Wire(Integer.parseInt(node.bootstrap().replaceAll(".*:", "")))) {
            var answer = (ProduceResponse) wire.ask(ApiKeys.PRODUCE, (short) 11, request);
            return answer.errorCounts().keySet().iterator().next();
        }
    }
}
