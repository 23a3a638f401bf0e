package moldau.trials.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.LongStream;
import moldau.client.Event;
import moldau.client.Producer;
import moldau.client.engine.admin.ClusterAdmin;
import moldau.client.engine.admin.TopicSpec;
import moldau.console.Console;
import moldau.console.api.Apis;
import moldau.console.api.NodeMemory;
import moldau.console.api.Pulse;
import moldau.http.CallerClients;
import moldau.trials.kit.Await;
import moldau.trials.kit.FreePort;
import moldau.trials.kit.TestNode;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// What the console's pages are told.
@Tag("long")
@Tag("services")
class ConsoleApiTest {
    @TempDir
    static Path home;
    private static TestNode node;
    private static CallerClients cluster;
    private static Console console;

    @BeforeAll
    static void start() throws IOException {
        node = TestNode.alone(home, Map.of("broker.session.timeout.ms", "20000"));
        cluster = new CallerClients(node.bootstrap());
        console = Console.start("127.0.0.1", FreePort.next(), false,
                Apis.of(cluster, "test", List.of(), new Pulse(null, 1), NodeMemory.NONE));
    }

    @AfterAll
    static void stop() {
        console.close();
        cluster.close();
        node.close();
    }

    @Test
    void pagesShowEachRecordOnceAndTheNewestFirst() throws IOException {
        long first = write("uneven", 1_000, 10);

        List<Page> pages = pages("uneven", 70);

        if (!pages.getFirst().isCutShort()) assertEquals(70, pages.getFirst().times().size());
        assertNewestFirst(first, 1_000, pages);
    }

    @Test
    void aPageOfLargeRecordsIsShorterAndLosesNone() throws IOException {
        long first = write("large", 150, 100_000);

        List<Page> pages = pages("large", 1_000);

        assertTrue(pages.size() >= 3, pages.size() + " pages");
        assertNewestFirst(first, 150, pages);
    }

    @Test
    void aBrokerWhoseWritesWaitForFlushesHasAFlushTime() throws IOException {
        var settings = Map.of("bootstrap.servers", node.bootstrap());
        try (var admin = ClusterAdmin.open(settings); var producer = Producer.open(settings)) {
            admin.topics().create(new TopicSpec("safe", 1, (short) 1, Map.of("moldau.durability", "fsync")), false);
            producer.send(new Event("safe", 0, System.currentTimeMillis(), null, new byte[9], List.of()));
            producer.flush();
        }

        while (!get("/api/cluster").at("/nodes/0").has("flush")) Await.pause();

        JsonNode flush = get("/api/cluster").at("/nodes/0/flush");
        assertTrue(flush.get("directory").asText().startsWith(home.toString()), flush::toString);
        double medianMs = flush.get("medianMs").asDouble();
        assertTrue(medianMs > 0 && medianMs <= flush.get("p99Ms").asDouble(), flush::toString);
    }

    @Test
    void aBrokerThatIsGoneIsCountedAndNamed() throws IOException {
        try (var _ = TestNode.of(Map.of("node.id", "2", "process.roles", "broker",
                "listeners", "PLAINTEXT://127.0.0.1:0", "controller.listener.names", "CONTROLLER",
                "listener.security.protocol.map", "PLAINTEXT:PLAINTEXT,CONTROLLER:PLAINTEXT",
                "controller.quorum.bootstrap.servers", node.controller(), "log.dirs", home + "/second"),
                get("/api/summary").get("cluster").asText())) {
            assertEquals("[]", summaryWith(2).get("down").toString());
            assertFalse(get("/api/cluster").at("/nodes/1").has("flush"), "an idle broker has no flush time");
        }

        JsonNode summary = summaryWith(1);
        assertEquals("[2]", summary.get("down").toString());
        assertEquals(2, summary.get("brokersInAll").asInt());
        assertEquals(List.of("true", "false"), get("/api/cluster").get("nodes").findValuesAsText("up"));
    }

    private static JsonNode summaryWith(int brokers) {
        long deadline = System.nanoTime() + Duration.ofMinutes(1).toNanos();
        for (Object last = null; ; Await.pause()) {
            assertTrue(System.nanoTime() < deadline, "not " + brokers + " brokers: " + last);
            try {
                JsonNode summary = get("/api/summary");
                if (summary.get("brokers").asInt() == brokers) return summary;
                last = summary;
            } catch (IOException whileItLeaves) {
                last = whileItLeaves;
            }
        }
    }

    /// A millisecond apart, most of them to the first of three partitions.
    ///
    /// @return the time of the first
    private static long write(String topic, int count, int bytes) {
        long first = System.currentTimeMillis();
        var settings = Map.of("bootstrap.servers", node.bootstrap());
        try (var admin = ClusterAdmin.open(settings); var producer = Producer.open(settings)) {
            admin.topics().create(new TopicSpec(topic, 3, (short) 1, Map.of()), false);
            for (int i = 0; i < count; i++) {
                int partition = i % 10 == 0 ? 1 : i < 30 ? 2 : 0;
                producer.send(new Event(topic, partition, first + i, null, "x".repeat(bytes).getBytes(), List.of()));
            }
            producer.flush();
        }
        return first;
    }

    /// @param times of the records
    /// @param isCutShort the console ends a search after three seconds with what it has, and a later page then has
    ///     newer records of the partitions that it did not reach
    private record Page(List<Long> times, boolean isCutShort) {}

    private static void assertNewestFirst(long first, int count, List<Page> pages) {
        List<Long> all = LongStream.range(first, first + count).boxed().toList();
        List<Long> shown = pages.stream().flatMap(each -> each.times().stream()).toList();
        assertEquals(all, shown.stream().sorted().toList());
        for (Page each : pages) assertEquals(each.times().stream().sorted().toList().reversed(), each.times());
        if (pages.stream().noneMatch(Page::isCutShort)) assertEquals(all.reversed(), shown);
    }

    private static List<Page> pages(String topic, int count) throws IOException {
        var pages = new ArrayList<Page>();
        String next = "";
        do {
            long began = System.nanoTime();
            JsonNode page = get("/api/topics/" + topic + "/records?count=" + count + "&next=" + next);
            pages.add(new Page(page.get("records").findValues("at").stream().map(JsonNode::asLong).toList(),
                    System.nanoTime() - began >= Duration.ofSeconds(3).toNanos()));
            next = page.path("next").asText("");
        } while (!next.isEmpty());
        return pages;
    }

    private static JsonNode get(String path) throws IOException {
        try (var in = URI.create(console.address()).resolve(path).toURL().openStream()) {
            return new ObjectMapper().readTree(in);
        }
    }
}
