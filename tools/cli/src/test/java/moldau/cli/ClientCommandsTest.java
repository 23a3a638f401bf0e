package moldau.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.regex.Pattern;
import moldau.base.failure.Exit;
import moldau.client.common.serialization.StringSerializer;
import moldau.client.producer.KafkaProducer;
import moldau.client.producer.ProducerRecord;
import moldau.server.Server;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// What commands do with settings, ranges and input that is not as it should be.
@Timeout(120)
class ClientCommandsTest {
    @TempDir
    static Path folder;

    private static Server server;

    @AutoClose
    private final Socket held = new Socket();

    @BeforeAll
    static void start() {
        server = Server.startDevelopment(Map.of("listeners", "PLAINTEXT://127.0.0.1:0,CONTROLLER://127.0.0.1:0",
                "log.dirs", folder.resolve("data").toString(), "moldau.http.listeners", "",
                "moldau.durability", "replicated", "offsets.topic.num.partitions", "1",
                "transaction.state.log.num.partitions", "1"));
    }

    @AfterAll
    static void stop() {
        server.close();
    }

    private static Said say(String input, String line) {
        String option = line.startsWith("kafka-") ? " --bootstrap-server " : " -b ";
        return Said.of(input, List.of((line + option + server.bootstrapServers()).split(" ")));
    }

    private static String ok(String input, String line) {
        Said said = say(input, line);
        assertEquals(Exit.OK, said.exit(), line + "\n" + said);
        return said.out();
    }

    /// The system gives a bound port to nobody else who wants a free one, yet lets a node listen there.
    private int freePort() throws IOException {
        held.setReuseAddress(true);
        held.bind(null);
        return held.getLocalPort();
    }

    @Test
    void aRangeEndsBesidePartitionsThatNeverReachIt() {
        ok("", "topic create uneven -p 3");
        ok("one\ntwo\n", "produce uneven -p 1");

        assertEquals("one\n", ok("", "consume uneven -o 0:1"));
        assertEquals("one\ntwo\n", ok("", "consume uneven -o 0:100"));
        assertEquals("", ok("", "consume uneven -o 50:100"));
    }

    @Test
    void settingsOfTheClientAreObeyed() {
        ok("", "topic create bids");
        try (var producer = new KafkaProducer<>(Map.<String, Object>of("bootstrap.servers", server.bootstrapServers(),
                "transactional.id", "bidder"), new StringSerializer(), new StringSerializer())) {
            producer.initTransactions();
            for (String each : List.of("withdrawn", "placed", "open")) {
                producer.beginTransaction();
                producer.send(new ProducerRecord<>("bids", each));
                producer.flush();
                if (each.equals("withdrawn")) producer.abortTransaction();
                if (each.equals("placed")) producer.commitTransaction();
            }
            assertEquals("placed\n", ok("", "consume bids --from-beginning --exit"));
            assertEquals("withdrawn\nplaced\nopen\n",
                    ok("", "consume bids --exit -X auto.offset.reset=earliest -X isolation.level=read_uncommitted"));
            assertEquals("placed\n", ok("", "consume bids -g new -n 1 -X auto.offset.reset=earliest"));
            // Kafka's script has Kafka's default, and its group goes on after what it has printed.
            String script = "kafka-console-consumer --topic bids --from-beginning --group script --max-messages ";
            assertEquals("withdrawn\n", ok("", script + 1));
            assertEquals("placed\nopen\n", ok("", script + 2));
            producer.abortTransaction();
        }
        for (String key : List.of("acks", "compression.type", "batch.size")) {
            Said said = say("one\n", "produce bids -X " + key + "=nonsense");
            assertEquals(Exit.USAGE, said.exit(), "the client sees it, and refuses it: " + said);
        }
    }

    @Test
    void emptyLinesBetweenJsonAreNoEventsAndABadLineSaysWhatIsWritten() {
        ok("", "topic create json");
        ok("{\"value\":\"a\"}\n\n \r\n{\"value\":\"b\"}\n\n", "produce json --json");
        Said bad = say("{\"value\":\"c\"}\n\n{\"value\":\"d\"}\nbroken\n{\"value\":\"e\"}\n", "produce json --json");

        assertEquals(Exit.FAILED, bad.exit());
        for (String each : List.of("line 4 ", "2 records before this error", "tail -n +4")) {
            assertTrue(bad.err().contains(each), bad.err());
        }
        assertEquals("a\nb\nc\nd\n", ok("", "consume json --from-beginning --exit"));
    }

    @Test
    void complaintsAboutJsonNameNothingOfTheParser() {
        ok("", "topic create refusing");
        for (String value : List.of("[".repeat(2_000) + "]".repeat(2_000), "nan", "+1", "/* */ 1", "[1", "[1}",
                "1,\"timestamp\":\"today\"", "1,\"timestamp\":-5", "1,\"partition\":0.5", "1,\"keyBase64\":7")) {
            Said said = say("{\"value\":" + value + "}\n", "produce refusing --json");
            assertTrue(said.err().startsWith("error M-2017"), said.err());
            assertFalse(Pattern.compile("Stream[RW]|Feature|VALUE_|Source:").matcher(said.err()).find(), said.err());
        }
    }

    @Test
    void aFileThatIsMissingIsFoundBeforeAnythingIsWritten() throws IOException {
        ok("", "topic create files");
        Path first = Files.writeString(folder.resolve("first"), "one\n");

        assertEquals(Exit.NOT_FOUND, say("", "produce files " + first + " " + folder.resolve("second")).exit());
        assertEquals("", ok("", "consume files --from-beginning --exit"));
    }

    @Test
    void kafkasToolsTellABadSettingInWords() throws IOException {
        Path file = Files.writeString(folder.resolve("bad.properties"), "request.timeout.ms=soon\n");
        for (String each : List.of("kafka-topics --list", "kafka-acls --list", "kafka-broker-api-versions",
                "kafka-cluster cluster-id", "kafka-configs --describe --entity-type topics", "kafka-get-offsets",
                "kafka-consumer-groups --list", "kafka-groups --list", "kafka-log-dirs --describe",
                "kafka-leader-election --election-type preferred --all-topic-partitions",
                "kafka-reassign-partitions --list", "kafka-delegation-tokens --describe",
                "kafka-console-consumer --topic t", "kafka-console-producer --topic t")) {
            Said said = say("", each + (each.contains("cluster-id") ? " --config " : " --command-config ") + file);
            // As Kafka's, this one tells its failures and ends with 0.
            if (!each.startsWith("kafka-consumer-groups")) assertEquals(Exit.FAILED, said.exit(), each);
            assertTrue((said.out() + said.err()).contains("request.timeout.ms"), each + "\n" + said);
        }
    }

    @Test
    void kafkasToolsWaitForABrokerThatStartsButNotForEver() throws Exception {
        String address = "127.0.0.1:" + freePort();
        Path file = Files.writeString(folder.resolve("hasty.properties"),
                "default.api.timeout.ms=1500\nrequest.timeout.ms=1500\n");
        var patient = CompletableFuture.supplyAsync(() -> Said.of("",
                List.of("kafka-topics", "--bootstrap-server", address, "--create", "--topic", "early")),
                work -> Thread.ofVirtual().start(work));

        Said hasty = Said.of("",
                List.of("kafka-topics", "--bootstrap-server", address, "--list", "--command-config", file.toString()));
        assertEquals(Exit.FAILED, hasty.exit());
        assertTrue((hasty.out() + hasty.err()).contains(address), hasty.toString());
        assertFalse(patient.isDone());

        try (var _ = Server.startDevelopment(Map.of("listeners", "PLAINTEXT://" + address + ",CONTROLLER://127.0.0.1:0",
                "log.dirs", folder.resolve("late").toString(), "moldau.http.listeners", ""))) {
            assertEquals("Created topic early.\n", patient.get().out());
        }
    }
}
