package moldau.trials.node;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import moldau.broker.metadata.Format;
import moldau.trials.kit.FreePort;
import moldau.trials.kit.NodeProcess;
import moldau.trials.kit.NodeProcess.Make;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Directories go from Apache Kafka to us and back with a transaction open: its producer notices nothing.
@Tag("long")
@Tag("slow")
@Tag("mixed")
class TransactionInterchangeTest {
    private static final String TOPIC = "moved";

    @TempDir
    Path home;

    @Test
    void anOpenTransactionGoesOnWithTheOtherProgram() throws Exception {
        int[] ports = {FreePort.next(), FreePort.next()};
        try (NodeProcess node = NodeProcess.both(Make.APACHE, 1, ports, home, Format.Quorum.None.FIXED, Map.of(
                "controller.quorum.voters", "1@127.0.0.1:" + ports[1], "offsets.topic.replication.factor", "1",
                "transaction.state.log.num.partitions", "3", "transaction.state.log.replication.factor", "1",
                "transaction.state.log.min.isr", "1")).start()) {
            try (Admin admin = Admin.create(Map.of("bootstrap.servers", node.bootstrap()))) {
                admin.createTopics(List.of(new NewTopic(TOPIC, 1, (short) 1))).all().get();
            }
            var expected = new ArrayList<String>();
            try (var producer = new KafkaProducer<>(
                    Map.of("bootstrap.servers", node.bootstrap(), "transactional.id", "mover"),
                    new StringSerializer(), new StringSerializer())) {
                producer.initTransactions();
                for (Make next : List.of(Make.MOLDAU, Make.APACHE)) {
                    producer.beginTransaction();
                    send(producer, "never, before " + next);
                    producer.abortTransaction();
                    producer.beginTransaction();
                    send(producer, "before " + next);
                    node.stop();
                    node.become(next);
                    node.start();
                    send(producer, "after " + next);
                    producer.commitTransaction();
                    expected.addAll(List.of("before " + next, "after " + next));
                    assertEquals(expected, committed(node, expected.size()));
                }
            }
        }
    }

    private static void send(KafkaProducer<String, String> producer, String value) {
        producer.send(new ProducerRecord<>(TOPIC, 0, null, value));
        producer.flush();
    }

    /// From the first on, up to where the last transaction ended.
    private static List<String> committed(NodeProcess node, int count) {
        var partition = new TopicPartition(TOPIC, 0);
        var read = new ArrayList<String>();
        try (var consumer = new KafkaConsumer<>(
                Map.of("bootstrap.servers", node.bootstrap(), "isolation.level", "read_committed"),
                new StringDeserializer(), new StringDeserializer())) {
            consumer.assign(List.of(partition));
            consumer.seekToBeginning(List.of(partition));
            while (read.size() < count
                    || consumer.position(partition) < consumer.endOffsets(List.of(partition)).get(partition)) {
                consumer.poll(Duration.ofMillis(100)).forEach(each -> read.add(each.value()));
            }
        }
        return read;
    }
}
