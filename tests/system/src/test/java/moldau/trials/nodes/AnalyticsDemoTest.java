package moldau.trials.nodes;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.BufferedReader;
import java.io.InputStreamReader;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import moldau.analytics.demo.AnalyticsDemo;
import moldau.analytics.demo.Nodes;
import moldau.client.Event;
import moldau.client.Producer;
import moldau.client.TopicPartition;
import moldau.client.engine.admin.ClusterAdmin;
import moldau.client.engine.admin.TopicSpec;
import moldau.trials.kit.FreePort;
import moldau.trials.kit.JavaCommand;
import moldau.trials.kit.TestNode;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// The page of the analytics demo on what `moldau cluster up` starts, of which a node is killed twice: in the end it
/// has counted what was sent, no less and no more.
@Timeout(value = 360, unit = TimeUnit.SECONDS)
@Tag("long")
@Tag("slow")
@Tag("services")
class AnalyticsDemoTest {
    private static final int RATE = 400;

    @TempDir
    Path dir;

    /// What the page is told in one second.
    private record News(long sent, long counted) {
        static final Pattern NUMBERS = Pattern.compile("\"at\":.*\"sent\":(\\d+).*\"counted\":(\\d+)");
    }

    @Test
    void countsAreExactAlthoughANodeIsKilledTwice() throws Exception {
        String port = Integer.toString(FreePort.next());
        try {
            String brokers = addresses(cluster("up", "--port", port));
            var options = new AnalyticsDemo.Options(Map.of("bootstrap.servers", brokers), RATE, dir.resolve("state"),
                    "test", Nodes.NONE);
            try (var demo = AnalyticsDemo.start(options); var page = new Page(demo.address())) {
                // The demo first writes the history of its second site, and the kills are to meet live traffic.
                page.awaitCounted(3L * RATE);
                page.awaitCounted(page.last.sent);
                for (int times = 0; times < 2; times++) {
                    cluster("kill", "2");
                    page.awaitCounted(page.last.counted + 3L * RATE);
                    cluster("start", "2");
                    page.awaitCounted(page.last.counted + 2L * RATE);
                }

                demo.endVisits();

                page.awaitAll();
                assertTrue(page.last.sent >= 13L * RATE, "too few visits: " + page.last.sent);
            }
        } finally {
            cluster("down");
        }
    }

    @Test
    void thePageViewsOfAnEarlierReleaseAreCountedAgainAndItsRoutesWork() throws Exception {
        try (var node = TestNode.alone(dir, Map.of()); var http = HttpClient.newHttpClient()) {
            Map<String, String> connection = Map.of("bootstrap.servers", node.bootstrap());
            try (ClusterAdmin admin = ClusterAdmin.open(connection); Producer producer = Producer.open(connection)) {
                for (String topic : List.of("pageviews", "site-analytics-kinds-changelog")) {
                    admin.topics().create(new TopicSpec(topic, 1, (short) 1, Map.of()), false);
                }
                String view = "{\"page\":\"/old\",\"device\":\"Phone\",\"step\":\"Paid\",\"cents\":5}";
                producer.send(Event.of("pageviews", "ann".getBytes(), view.getBytes())).join();
                admin.groupOffsets().commit("site-analytics", Map.of(new TopicPartition("pageviews", 0), 1L));
            }
            var options = new AnalyticsDemo.Options(connection, 0, dir.resolve("state"), "test", Nodes.NONE);
            try (var demo = AnalyticsDemo.start(options); var page = new Page(demo.address())) {
                URI site = URI.create(demo.address());
                assertEquals(200, http.send(HttpRequest.newBuilder(site.resolve("/i.gif?p=/pixel"))
                        .header("User-Agent", "Mozilla/5.0").build(), BodyHandlers.discarding()).statusCode());
                assertEquals("1 taken\n", http.send(HttpRequest.newBuilder(site.resolve("/ingest/pageviews"))
                        .POST(BodyPublishers.ofString("{\"page\":\"/json\"}")).build(),
                        BodyHandlers.ofString()).body());

                page.awaitCounted(3);

                String views = http.send(HttpRequest.newBuilder(site.resolve("/api/analytics/views?last=300000"))
                        .build(), BodyHandlers.ofString()).body().replace("\"", "");
                assertTrue(views.contains("page:[{name:/json,views:1},{name:/old,views:1},{name:/pixel,views:1}]")
                        && views.contains("[Paid,1]"), views);
                assertEquals(new News(3, 3), page.last);
            }
        }
    }

    private static String addresses(String said) {
        return Pattern.compile("node \\d+ +(\\S+:\\d+)").matcher(said).results().map(each -> each.group(1))
                .collect(Collectors.joining(","));
    }

    /// `moldau cluster VERB`, as somebody types it.
    private String cluster(String verb, String... more) throws Exception {
        var command = new ArrayList<>(List.of(Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "--enable-native-access=ALL-UNNAMED", "--sun-misc-unsafe-memory-access=allow",
                "-cp", JavaCommand.classPath(), "moldau.cli.Main", "cluster", verb));
        command.addAll(List.of(more));
        command.addAll(List.of("--dir", dir.resolve("cluster").toString()));
        var builder = new ProcessBuilder(command).redirectErrorStream(true);
        // The build's own launcher would start nodes of another build.
        builder.environment().remove("MOLDAU_HOME");
        Process process = builder.start();
        String said = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertEquals(0, process.waitFor(), said);
        return said;
    }

    /// Reads the news as a browser does.
    private static final class Page implements AutoCloseable {
        private final BufferedReader news;
        private News last = new News(0, 0);

        Page(String address) throws Exception {
            URI at = URI.create(address.replace("/analytics", "/api/analytics/news"));
            var stream = at.toURL().openStream();
            news = new BufferedReader(new InputStreamReader(stream, StandardCharsets.UTF_8));
        }

        private void next() throws Exception {
            while (true) {
                String line = news.readLine();
                assertTrue(line != null, "the news ended");
                Matcher numbers = News.NUMBERS.matcher(line);
                if (!numbers.find()) continue;
                last = new News(Long.parseLong(numbers.group(1)), Long.parseLong(numbers.group(2)));
                return;
            }
        }

        void awaitCounted(long count) throws Exception {
            while (last.counted < count) next();
        }

        /// Until nothing has come for a while, and then all must be there.
        void awaitAll() throws Exception {
            long quiet = 0;
            while (last.counted != last.sent || quiet < 3) {
                News before = last;
                next();
                quiet = before.equals(last) ? quiet + 1 : 0;
                assertTrue(quiet < 30, "nothing comes any more: " + last);
            }
            assertEquals(last.sent, last.counted);
        }

        @Override
        public void close() throws Exception {
            news.close();
        }
    }
}
