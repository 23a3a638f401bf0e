package moldau.trials.nodes;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.BufferedReader;
import java.io.InputStreamReader;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import moldau.demo.AnalyticsDemo;
import moldau.demo.Nodes;
import moldau.trials.node.NodeProcess;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// The page of the analytics demo on what `moldau cluster up` starts, of which a node is killed twice: in the end it
/// has counted what was sent, no less and no more.
@Timeout(value = 180, unit = TimeUnit.SECONDS)
@Tag("long")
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
                page.awaitCounted(3L * RATE);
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

    private static String addresses(String said) {
        return Pattern.compile("node \\d+ +(\\S+:\\d+)").matcher(said).results().map(each -> each.group(1))
                .collect(Collectors.joining(","));
    }

    /// `moldau cluster VERB`, as somebody types it.
    private String cluster(String verb, String... more) throws Exception {
        var command = new ArrayList<>(List.of(Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "--enable-native-access=ALL-UNNAMED", "--sun-misc-unsafe-memory-access=allow",
                "-cp", NodeProcess.classPath(), "moldau.cli.Main", "cluster", verb));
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
