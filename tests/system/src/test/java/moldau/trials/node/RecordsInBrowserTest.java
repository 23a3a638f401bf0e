package moldau.trials.node;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.sun.net.httpserver.HttpServer;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import moldau.client.common.serialization.StringSerializer;
import moldau.client.engine.admin.ClusterAdmin;
import moldau.client.engine.admin.TopicSpec;
import moldau.client.producer.KafkaProducer;
import moldau.client.producer.ProducerRecord;
import moldau.trials.kit.FreePort;
import moldau.trials.kit.NodeProcess;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// The console's search, export and live chart in a real browser, on a topic with committed, aborted and open records.
@Tag("long")
@Tag("browser")
class RecordsInBrowserTest {
    private static final String TOPIC = "orders";

    @TempDir
    Path home;

    @Test
    void onlyCommittedRecordsCountAndTheOthersAreMarked() throws Exception {
        String address = "http://127.0.0.1:" + FreePort.next();
        HttpServer committer = HttpServer.create(new InetSocketAddress("127.0.0.1", 0), 0);
        try (NodeProcess node = NodeProcess.in(home).start("moldau.http.listeners=" + address);
                var admin = ClusterAdmin.open(Map.of("bootstrap.servers", node.bootstrap()));
                var producer = new KafkaProducer<>(Map.<String, Object>of("bootstrap.servers", node.bootstrap(),
                        "transactional.id", "shop", "transaction.timeout.ms", 600_000),
                        new StringSerializer(), new StringSerializer())) {
            admin.topics().create(new TopicSpec(TOPIC, 1, (short) 1, Map.of()), false);
            producer.initTransactions();
            begin(producer, "DE", "120.5");
            producer.commitTransaction();
            begin(producer, "XX", "1000");
            producer.abortTransaction();
            begin(producer, "DE", "30");
            producer.send(order("<b>=FR", "-7"));
            producer.commitTransaction();
            begin(producer, "CZ", "50");
            committer.createContext("/", call -> {
                producer.commitTransaction();
                call.sendResponseHeaders(204, -1);
            });
            committer.start();

            Browser.walk(home, "data.mjs", address, TOPIC, "" + committer.getAddress().getPort());

            assertEquals(List.of(), node.latestErrors());
        } finally {
            committer.stop(0);
        }
    }

    @Test
    void aTopicWithManyPartitionsIsPagedExportedAndFollowed() throws Exception {
        int partitions = 900;
        String address = "http://127.0.0.1:" + FreePort.next();
        try (NodeProcess node = NodeProcess.in(home).start("moldau.http.listeners=" + address);
                var admin = ClusterAdmin.open(Map.of("bootstrap.servers", node.bootstrap()));
                var producer = new KafkaProducer<>(Map.<String, Object>of("bootstrap.servers", node.bootstrap()),
                        new StringSerializer(), new StringSerializer())) {
            admin.topics().create(new TopicSpec(TOPIC, partitions, (short) 1, Map.of()), false);
            for (int i = 0; i < partitions; i++) producer.send(new ProducerRecord<>(TOPIC, i, null, "order " + i));
            producer.flush();

            Browser.walk(home, "many-partitions.mjs", address, TOPIC);

            assertEquals(List.of(), node.latestErrors());
        }
    }

    private static void begin(KafkaProducer<String, String> producer, String country, String total) {
        producer.beginTransaction();
        producer.send(order(country, total));
        producer.flush();
    }

    private static ProducerRecord<String, String> order(String country, String total) {
        return new ProducerRecord<>(TOPIC, "{\"country\":\"" + country + "\",\"total\":" + total + "}");
    }
}
