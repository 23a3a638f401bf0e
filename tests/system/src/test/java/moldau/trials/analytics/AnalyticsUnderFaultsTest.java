package moldau.trials.analytics;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import moldau.analytics.collect.Anonymizer;
import moldau.analytics.collect.CountryFile;
import moldau.analytics.collect.DailySalts;
import moldau.analytics.collect.EventSender;
import moldau.analytics.collect.TrackedSites;
import moldau.analytics.collect.TrustedProxies;
import moldau.analytics.count.PageView;
import moldau.analytics.logs.LogImport;
import moldau.client.Consumer;
import moldau.client.Refused;
import moldau.client.TopicPartition;
import moldau.client.engine.admin.AdminOffsets;
import moldau.client.engine.admin.ClusterAdmin;
import moldau.test.Moldau;
import moldau.test.RequestKind;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// How page views get into their topic while the broker refuses requests.
@Timeout(180)
@Tag("long")
@Tag("services")
class AnalyticsUnderFaultsTest {
    private static final String SITE = "a.example";
    private static final PageView VIEW = PageView.parse("{\"page\":\"/\"}".getBytes(StandardCharsets.UTF_8), SITE);

    @TempDir
    static Path home;
    private static Moldau broker;
    private static Map<String, String> connection;

    @BeforeAll
    static void start() {
        broker = Moldau.builder().topic("imported", 1).topic("positions", 1).topic("views", 1).start();
        connection = Map.of("bootstrap.servers", broker.bootstrapServers());
    }

    @AfterAll
    static void stop() {
        broker.close();
    }

    private static void importLog(String... pages) throws IOException {
        Path log = Files.write(home.resolve("access.log"), List.of(pages).stream()
                .map(page -> "10.0.0.1 - - [01/Mar/2026:12:00:00 +0000] \"GET " + page + " HTTP/1.1\" 200 1").toList());
        var anonymizer = new Anonymizer(new DailySalts(home.resolve("salts")), CountryFile.NONE, ZoneOffset.UTC);
        LogImport.run(new LogImport.Target(connection, "imported", "positions", new TrackedSites(List.of(SITE), false),
                new TrustedProxies(List.of()), anonymizer), new LogImport.Source(log, SITE));
    }

    private static List<String> importedPages() {
        var pages = new ArrayList<String>();
        var partition = new TopicPartition("imported", 0);
        try (ClusterAdmin admin = ClusterAdmin.open(connection); Consumer consumer =
                Consumer.open(Map.of("bootstrap.servers",
                broker.bootstrapServers(), "isolation.level", "read_committed", "auto.offset.reset", "earliest"))) {
            long end = admin.offsets().at(List.of(partition), AdminOffsets.LATEST).get(partition);
            consumer.assign(List.of(partition));
            while (consumer.position(partition) < end) {
                consumer.poll(Duration.ofMillis(20)).forEach(it -> pages.add(PageView.parse(it.value(), SITE).page()));
            }
        }
        return pages;
    }

    @Test
    void anImportRepeatsATransactionThatHasTimedOutAndCountsEachLineOnce() throws IOException {
        // A coordinator gives this answer after it has aborted a transaction for its timeout.
        try (var _ = broker.refuse(RequestKind.END_TXN, "PRODUCER_FENCED", 1)) {
            importLog("/a", "/b");
        }
        try (var _ = broker.refuse(RequestKind.END_TXN, "PRODUCER_FENCED")) {
            String message = assertThrows(Refused.class, () -> importLog("/a", "/b", "/c")).getMessage();
            assertTrue(message.contains("transaction.timeout.ms"), message);
        }
        importLog("/a", "/b", "/c");

        assertEquals(List.of("/a", "/b", "/c"), importedPages());
    }

    @Test
    void pageViewsThatCannotBeWrittenAreAProblemAndNotAQuietSite() {
        try (var sender = new EventSender(connection, "views")) {
            CompletableFuture<Boolean> waiting;
            long beforeMs = System.currentTimeMillis();
            try (var _ = broker.refuse(RequestKind.PRODUCE, "KAFKA_STORAGE_ERROR")) {
                waiting = sender.send("ann", VIEW);
                assertEquals("", sender.problem(beforeMs));
                assertTrue(sender.problem(System.currentTimeMillis() + 11_000).contains("wait in memory"));
            }
            assertTrue(waiting.join());
            assertEquals("", sender.problem(System.currentTimeMillis() + 11_000));

            try (var _ = broker.refuse(RequestKind.PRODUCE, "TOPIC_AUTHORIZATION_FAILED")) {
                assertFalse(sender.send("ann", VIEW).join());
            }
            assertTrue(sender.problem(beforeMs).contains("are lost"));
            assertEquals("", sender.problem(System.currentTimeMillis() + 61_000));
        }
    }
}
