package moldau.trials.analytics;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.time.Duration;
import java.time.ZoneOffset;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.zip.CRC32C;
import java.util.zip.GZIPOutputStream;
import moldau.analytics.collect.Anonymizer;
import moldau.analytics.collect.CountryFile;
import moldau.analytics.collect.DailySalts;
import moldau.analytics.collect.TrackedSites;
import moldau.analytics.collect.TrustedProxies;
import moldau.analytics.logs.LogFollower;
import moldau.analytics.logs.LogImport;
import moldau.client.Consumer;
import moldau.client.Event;
import moldau.client.Producer;
import moldau.client.TopicPartition;
import moldau.test.Moldau;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Access logs that begin with the same request: those of two servers both count, and a copy of one counts once.
@Timeout(180)
@Tag("long")
@Tag("services")
class SimilarLogsTest {
    private static final String CHECK =
            "10.0.0.1 - - [01/Mar/2026:00:00:01 +0000] \"HEAD /healthz HTTP/1.1\" 200 2 \"-\" \"checker\"\n";

    @TempDir
    static Path home;
    private static Moldau broker;
    private static Map<String, String> connection;

    @BeforeAll
    static void start() {
        broker = Moldau.builder().topic("events", 1).topic("positions", 1).start();
        connection = Map.of("bootstrap.servers", broker.bootstrapServers());
    }

    @AfterAll
    static void stop() {
        broker.close();
    }

    private static String views(String server, int from, int to) {
        return IntStream.range(from, to).mapToObj(i -> "192.0.2.7 - - [01/Mar/2026:10:00:00 +0000] \"GET /" + server + i
                + " HTTP/1.1\" 200 9 \"-\" \"Mozilla/5.0 Firefox/140.0\"\n").collect(Collectors.joining());
    }

    /// Each test has its own site, which keeps its logs apart from the others'.
    private static LogImport.Target target(String site) throws IOException {
        var anonymizer = new Anonymizer(new DailySalts(home.resolve("salts")), CountryFile.NONE, ZoneOffset.UTC);
        return new LogImport.Target(connection, "events", "positions", new TrackedSites(List.of(site), false),
                new TrustedProxies(List.of()), anonymizer);
    }

    /// @return how many page views were written
    private static int imported(String site, String log) throws IOException {
        Path file = Files.writeString(home.resolve("access.log"), log);
        return Integer.parseInt(LogImport.run(target(site), new LogImport.Source(file, site)).toString().split(" ")[0]);
    }

    @Test
    void theLogsOfTwoServersEachCountOnceWhileTheyGrow() throws IOException {
        String start = CHECK.repeat(2);

        assertEquals(1_500, imported("two.example", start + views("a", 0, 1_500)));
        assertEquals(1, imported("two.example", start + views("b", 0, 1)));
        assertEquals(1_999, imported("two.example", start + views("b", 0, 2_000)));
        assertEquals(0, imported("two.example", start + views("a", 0, 1_200)));
        assertEquals(7, imported("two.example", (start + views("a", 0, 1_507)).replace("\n", "\r\n")));
    }

    @Test
    void anEditedCopyIsRefusedAndACutOneIsContinued() throws IOException {
        String log = CHECK + views("a", 0, 50);

        assertEquals(2, imported("edited.example", log.substring(0, log.indexOf(" \"-\"", log.indexOf("/a2")))));
        assertEquals(48, imported("edited.example", log));
        for (int removed : new int[] {0, 30, 40}) {
            String edited = CHECK + views("a", 0, removed) + views("a", removed + 1, 60);
            String message = assertThrows(IOException.class, () -> imported("edited.example", edited)).getMessage();
            assertTrue(message.contains("edited copy"), message);
        }
    }

    @Test
    void aCopyWithMaskedAddressesIsRefused() throws IOException {
        String log = CHECK + views("a", 0, 50);
        String masked = log.replace("10.0.0.1", "10.0.0.0").replace("192.0.2.7", "192.0.2.0");

        assertEquals(50, imported("masked.example", log));
        String message = assertThrows(IOException.class, () -> imported("masked.example", masked)).getMessage();
        assertTrue(message.contains("edited copy"), message);
        // The first visitor of another server may ask for the same page in the same second.
        String other = CHECK + views("a", 0, 1) + views("b", 0, 49);
        assertEquals(50, imported("masked.example", other.replace(".0.1", ".0.2").replace(".2.7", ".2.8")));
    }

    @ParameterizedTest
    @ValueSource(strings = {"", " \"198.51"})
    void aCopyThatWasCutAfterTheUserAgentIsContinued(String rest) throws IOException {
        String site = "cut" + rest.length() + ".example";
        String forwarded = " \"198.51.100.1\"\n";
        String cut = views("a", 0, 3).replace("\n", forwarded) + views("a", 3, 4).strip() + rest;

        assertEquals(9, imported(site, cut) + imported(site, views("a", 0, 9).replace("\n", forwarded)));
    }

    @Test
    void aFollowerFinishesARotatedLogThatIsCompressedAlready() throws IOException {
        String site = "packed.example";
        assertEquals(3, imported(site, views("a", 0, 3)));
        try (var gzip = new GZIPOutputStream(Files.newOutputStream(home.resolve("followed.log.1.gz")))) {
            gzip.write(views("a", 0, 9).getBytes(UTF_8));
        }
        var source = new LogImport.Source(Files.writeString(home.resolve("followed.log"), views("live", 0, 1)), site);

        try (LogFollower _ = LogFollower.start(target(site), source); Consumer consumer = Consumer.open(connection)) {
            consumer.assign(List.of(new TopicPartition("events", 0)));
            consumer.seekToBeginning(consumer.assignment());
            // The rotated log is read first.
            for (boolean isLive = false; !isLive; ) {
                isLive = consumer.poll(Duration.ofMillis(100)).stream()
                        .anyMatch(each -> new String(each.value(), UTF_8).contains("/live0"));
            }
            assertEquals(0, imported(site, views("a", 0, 9)));
        }
    }

    @Test
    void aPositionWithoutLandmarksIsContinued() throws Exception {
        // This is how release 0.4.0 has stored that it read a health check and three page views.
        String name = "old.example " + CHECK.strip().replace("10.0.0.1", "");
        String id = HexFormat.of().formatHex(MessageDigest.getInstance("SHA-256").digest(name.getBytes(UTF_8)), 0, 16);
        var checksum = new CRC32C();
        checksum.update(views("a", 2, 3).strip().getBytes(UTF_8));
        String mark = (CHECK + views("a", 0, 2)).length() + " 4 " + checksum.getValue();
        try (Producer producer = Producer.open(connection)) {
            producer.send(Event.of("positions", id.getBytes(UTF_8), mark.getBytes(UTF_8))).get();
        }

        assertThrows(IOException.class, () -> imported("old.example", CHECK + views("a", 1, 9)));
        assertEquals(6, imported("old.example", CHECK + views("a", 0, 9)));
    }
}
