package moldau.trials.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;
import moldau.base.tls.Authority;
import moldau.base.tls.Authority.Spec;
import moldau.broker.metadata.Format;
import moldau.trials.kit.FreePort;
import moldau.trials.kit.JavaCommand;
import moldau.trials.kit.NodeProcess;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ListTopicsOptions;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// `moldau console` for an Apache Kafka broker with TLS and SCRAM. In a browser, a user finds one record among
/// many, moves a group past it, and sends it again.
///
/// `-Dconsole.records=N` sets the number of records, and `SCREENSHOTS=DIRECTORY` keeps pictures of the pages.
@Tag("long")
@Tag("slow")
@Tag("browser")
class ConsoleForApacheTest {
    private static final int RECORDS = Integer.getInteger("console.records", 100_000);
    private static final int BAD_ORDER = 4_711;
    private static final String LOGIN =
            "org.apache.kafka.common.security.scram.ScramLoginModule required username=\"ann\" password=\"sesame\";";

    @TempDir
    Path home;

    private final Authority authority = new Authority("CN=Shop CA");
    private final List<Process> consoles = new ArrayList<>();

    @AfterEach
    void stopConsoles() {
        consoles.forEach(Process::destroyForcibly);
    }

    @Test
    void aBadRecordIsFoundSkippedAndSentAgain() throws Exception {
        try (NodeProcess kafka = broker().start(); Admin admin = Admin.create(client(kafka));
                var terminal = new PastedCommands(home)) {
            admin.createTopics(List.of(new NewTopic("orders", 3, (short) 1))).all().get();
            RecordMetadata bad = fill(kafka);
            String connection = "-b " + kafka.bootstrap() + " --command-config " + applicationFile(kafka);
            terminal.offer("/topics", () ->
                    new TreeSet<>(admin.listTopics(new ListTopicsOptions().listInternal(true)).names().get()));

            Browser.walk(home, "other-kafka.mjs", startConsole(connection), startConsole(connection + " --read-only"),
                    terminal.address(), connection, "" + RECORDS, "" + bad.partition(), "" + bad.offset());

            var expected = new TreeMap<>(Map.of(0, 2_000L, 1, 2_000L, 2, 2_000L));
            expected.put(bad.partition(), bad.offset() + 1);
            var committed = new TreeMap<Integer, Long>();
            admin.listConsumerGroupOffsets("billing").partitionsToOffsetAndMetadata().get()
                    .forEach((each, at) -> committed.put(each.partition(), at.offset()));
            assertEquals(expected, committed);
        }
    }

    /// Returns the link that the command prints.
    private String startConsole(String options) throws IOException {
        Process console = new ProcessBuilder(JavaCommand.tool(("console --port 0 " + options).split(" ")))
                .redirectError(home.resolve("console.log").toFile()).start();
        consoles.add(console);
        String line = console.inputReader().readLine();
        assertTrue(line != null && line.contains(" http://127.0.0.1:"), Files.readString(home.resolve("console.log")));
        assertFalse(line.contains("key="), line);
        return Files.readString(Path.of(line.substring(line.indexOf(" is in ") + " is in ".length()))).strip();
    }

    private NodeProcess broker() throws IOException {
        int[] ports = {FreePort.next(), FreePort.next()};
        String key = authority.issue(Spec.of("CN=kafka", "127.0.0.1")).bothPem();
        var settings = new HashMap<>(trust());
        settings.putAll(Map.of("listeners", "SASL_SSL://127.0.0.1:" + ports[0] + ",CONTROLLER://127.0.0.1:" + ports[1],
                "listener.security.protocol.map", "SASL_SSL:SASL_SSL,CONTROLLER:PLAINTEXT",
                "controller.quorum.voters", "1@127.0.0.1:" + ports[1], "inter.broker.listener.name", "SASL_SSL",
                "sasl.enabled.mechanisms", "SCRAM-SHA-512", "sasl.mechanism.inter.broker.protocol", "SCRAM-SHA-512",
                "listener.name.sasl_ssl.scram-sha-512.sasl.jaas.config", LOGIN, "ssl.keystore.type", "PEM",
                "ssl.keystore.location", Files.writeString(home.resolve("kafka.pem"), key).toString()));
        settings.putAll(Map.of("offsets.topic.replication.factor", "1", "transaction.state.log.min.isr", "1",
                "transaction.state.log.replication.factor", "1", "transaction.state.log.num.partitions", "1"));
        return NodeProcess.both(NodeProcess.Make.APACHE, 1, ports, home.resolve("kafka"), Format.Quorum.None.FIXED,
                settings)
                .knowing("ann", "sesame");
    }

    private Map<String, String> trust() throws IOException {
        Path file = Files.writeString(home.resolve("ca.pem"), authority.pem());
        return Map.of("ssl.truststore.type", "PEM", "ssl.truststore.location", file.toString());
    }

    private Map<String, Object> client(NodeProcess kafka) throws IOException {
        var settings = new HashMap<String, Object>(trust());
        settings.putAll(Map.of("bootstrap.servers", kafka.bootstrap(), "security.protocol", "SASL_SSL",
                "sasl.mechanism", "SCRAM-SHA-512", "sasl.jaas.config", LOGIN));
        return settings;
    }

    /// The console must not read as the group that this file names.
    private Path applicationFile(NodeProcess kafka) throws IOException {
        Map<String, Object> settings = client(kafka);
        settings.putAll(Map.of("group.id", "shipping", "enable.auto.commit", "true", "auto.commit.interval.ms", "1"));
        return Files.write(home.resolve("app.properties"), settings.entrySet().stream().map(String::valueOf).toList());
    }

    /// Writes the orders of the last hours, and returns where the one with a negative total is.
    private RecordMetadata fill(NodeProcess kafka) throws Exception {
        Map<String, Object> settings = client(kafka);
        settings.putAll(Map.of("batch.size", 200_000, "linger.ms", 200, "compression.type", "lz4",
                "max.in.flight.requests.per.connection", 1));
        long nowMs = System.currentTimeMillis();
        RecordMetadata bad = null;
        try (var producer = new KafkaProducer<>(settings, new StringSerializer(), new StringSerializer())) {
            for (int i = 0; i < RECORDS; i++) {
                String value = "{\"id\":" + i + ",\"payment\":{\"total\":" + (i == BAD_ORDER ? -1 : i % 500) + "}}";
                var sent = producer.send(
                        new ProducerRecord<>("orders", null, nowMs - 20L * (RECORDS - i), "order-" + i, value));
                if (i == BAD_ORDER) bad = sent.get();
            }
        }
        return bad;
    }
}
