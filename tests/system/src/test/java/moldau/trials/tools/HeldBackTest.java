package moldau.trials.tools;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import moldau.client.common.serialization.StringSerializer;
import moldau.client.engine.admin.ClusterAdmin;
import moldau.client.engine.admin.TopicSpec;
import moldau.client.producer.KafkaProducer;
import moldau.client.producer.ProducerRecord;
import moldau.trials.kit.Await;
import moldau.trials.kit.NodeProcess;
import moldau.wire.Errors;
import moldau.wire.batch.BatchBuilder;
import moldau.wire.batch.Head;
import moldau.wire.message.InitProducerIdRequest;
import moldau.wire.message.InitProducerIdResponse;
import moldau.wire.message.ProduceRequest;
import moldau.wire.message.ProduceResponse;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// `moldau topic describe`, `doctor` and a warning name the transactions that keep committed records from being read.
@Tag("long")
@Tag("services")
class HeldBackTest {
    private static final String TOPIC = "payments";
    /// The last version that writes what its coordinator has not let in.
    private static final short UNASKED = 11;

    @TempDir
    Path home;

    private NodeProcess node;
    private ClusterAdmin admin;

    @BeforeEach
    void start() {
        node = NodeProcess.in(home).start(
                "transaction.state.log.num.partitions=1", "transaction.partition.verification.enable=false",
                "moldau.warnings.topic=warnings");
        admin = ClusterAdmin.open(Map.of("bootstrap.servers", node.bootstrap()));
        admin.topics().create(new TopicSpec(TOPIC, 2, (short) 1, Map.of()), false);
    }

    @AfterEach
    void stop() {
        admin.close();
        node.close();
    }

    private String described() {
        Said said = OurTool.run("topic", List.of("describe", TOPIC, "-b", node.bootstrap()), "");
        assertEquals(0, said.exit(), said.err());
        return said.out();
    }

    @Test
    void whatStaysOpenIsNamedUntilItEnds() {
        long longAgoMs = System.currentTimeMillis() - 60_000;
        try (var producer = new KafkaProducer<String, String>(new HashMap<>(Map.of(
                "bootstrap.servers", node.bootstrap(), "transactional.id", "cashier")),
                new StringSerializer(), new StringSerializer())) {
            producer.initTransactions();
            producer.beginTransaction();
            producer.send(new ProducerRecord<>(TOPIC, 1, longAgoMs, null, "open"));
            producer.flush();
            String open = described();
            Matcher age = Pattern.compile("partition 1 at 0, for (\\d+) s").matcher(open);
            assertTrue(age.find(), open);
            long seconds = Long.parseLong(age.group(1));
            assertTrue(seconds >= 60 && seconds <= (System.currentTimeMillis() - longAgoMs) / 1_000, open);
            assertTrue(open.contains("moldau txn abort cashier"), open);
            producer.commitTransaction();
        }
        // A commit is answered before its markers are written.
        while (!admin.transactions().describe("cashier").transaction().transactionState().equals("CompleteCommit")) {
            Await.pause();
        }
        assertFalse(described().contains("are blocking"));
    }

    @Test
    void whatNobodyWillEndIsToldWithWhatEndsIt() {
        writeUnasked();
        String hanging = described();
        String command = "kafka-transactions.sh abort --topic payments --partition 0 --start-offset 0";
        assertTrue(hanging.contains(command), hanging);

        var words = List.of(("--bootstrap-server " + node.bootstrap() + command.substring(command.indexOf(' ')))
                .split(" "));
        Said said = OurTool.run("kafka-transactions.sh", words, "");
        assertEquals(0, said.exit(), said.err());
        assertFalse(described().contains("are blocking"));
    }

    @Test
    void aWarningAndDoctorNameTheHangingTransactionAndNotTheOpenOne() {
        try (var producer = new KafkaProducer<String, String>(new HashMap<>(Map.of(
                "bootstrap.servers", node.bootstrap(), "transactional.id", "cashier")),
                new StringSerializer(), new StringSerializer())) {
            producer.initTransactions();
            producer.beginTransaction();
            producer.send(new ProducerRecord<>(TOPIC, 1, null, "open"));
            producer.flush();
            assertEquals(0, doctor().exit());

            writeUnasked();

            String abort = " abort --topic payments --partition 0 --start-offset 0";
            Said said = doctor();
            assertEquals(1, said.exit(), said.out());
            assertTrue(said.out().contains("kafka-transactions.sh --bootstrap-server " + node.bootstrap() + abort),
                    said.out());
            assertFalse(said.out().contains("--partition 1"), said.out());
            node.awaitLine("has 1 hanging transaction");
            assertTrue(node.text().contains(abort), node.text());

            var words = List.of(("--bootstrap-server " + node.bootstrap() + abort).split(" "));
            assertEquals(0, OurTool.run("kafka-transactions.sh", words, "").exit());
            assertEquals(0, doctor().exit());
            producer.commitTransaction();
        }
    }

    private Said doctor() {
        return OurTool.run("doctor", List.of("-b", node.bootstrap(), "--timeout", "30"), "");
    }

    /// As a message of an older client that comes after its transaction has ended.
    private void writeUnasked() {
        var producer = admin.links().askAny(InitProducerIdRequest.DEFAULT.withTransactionTimeoutMs(60_000),
                InitProducerIdResponse.class);
        try (var builder = new BatchBuilder()) {
            builder.begin().append(System.currentTimeMillis() - 60_000, null, "late".getBytes(), List.of());
            Head head = Head.DEFAULT.withTransactional(true)
                    .withProducer(producer.producerId(), producer.producerEpoch(), 0);
            var topic = new ProduceRequest.Topic(TOPIC, admin.topics().find(TOPIC).topicId(),
                    List.of(new ProduceRequest.Partition(0, builder.build(head))));
            var request = ProduceRequest.DEFAULT.withTransactionalId("gone").withAcks((short) -1)
                    .withTimeoutMs(10_000).withTopicData(List.of(topic));
            var answer = (ProduceResponse) admin.links().await(
                    admin.links().ask(admin.links().brokers().getFirst(), request, UNASKED));
            var row = answer.responses().getFirst().partitionResponses().getFirst();
            assertEquals(Errors.NONE, row.errorCode(), row.errorMessage());
        }
    }
}
