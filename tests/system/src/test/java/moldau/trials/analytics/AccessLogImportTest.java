package moldau.trials.analytics;

import static java.nio.file.StandardOpenOption.APPEND;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.http.HttpRequest;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.LocalDate;
import java.time.OffsetDateTime;
import java.time.format.DateTimeFormatter;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.zip.GZIPOutputStream;
import moldau.trials.kit.TestNode;
import moldau.trials.node.Browser;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// `moldau analytics` reads access logs, and guards its listeners. With `-Danalytics.lines=1000000`, the first test is
/// the benchmark: the processes get the launcher's JVM options, and Chromium opens the page of a year.
@Tag("long")
@Timeout(value = 15, unit = TimeUnit.MINUTES)
@Tag("services")
class AccessLogImportTest {
    private static final int LINES = Integer.getInteger("analytics.lines", 27_000);
    private static final boolean IS_BENCHMARK = System.getProperty("analytics.lines") != null;
    private static final int DAYS = 90;
    private static final int RATE_LIMIT = 5;
    private static final DateTimeFormatter TIME = DateTimeFormatter.ofPattern("dd/MMM/uuuu:HH:mm:ss Z", Locale.ENGLISH);
    private static final List<String> BROWSERS = List.of("Mozilla/5.0 (Windows NT 10.0) Chrome/140.0 Safari/537.36",
            "Mozilla/5.0 (iPhone; CPU iPhone OS 18_0 like Mac OS X) Mobile/15E148 Safari/604.1",
            "Mozilla/5.0 (X11; Linux x86_64; rv:140.0) Gecko/20100101 Firefox/140.0");

    @TempDir
    static Path home;
    private static TestNode node;
    private static AnalyticsProcess service;
    private static Path followed;

    @BeforeAll
    static void start() throws Exception {
        node = TestNode.alone(home, Map.of());
        followed = Files.createFile(home.resolve("followed.log"));
        service = new AnalyticsProcess(home, node.bootstrap(), "big.example,followed.example,live.example",
                IS_BENCHMARK ? List.of("-Xmx2g", "-XX:TieredStopAtLevel=4", "-XX:MaxInlineLevel=4") : List.of());
        service.start("--follow", "followed.example=" + followed, "--rate-limit", "" + RATE_LIMIT);
    }

    @AfterAll
    static void stop() {
        service.close();
        node.close();
    }

    private static String line(String address, OffsetDateTime time, String request, int status, String referrer,
            String browser) {
        return address + " - - [" + TIME.format(time) + "] \"" + request + " HTTP/1.1\" " + status + " 512 \""
                + referrer + "\" \"" + browser + "\"\n";
    }

    /// Mostly page views. A few clients are active at a time, and some of them return later.
    private static Path generate() throws IOException {
        var random = new Random(7);
        OffsetDateTime start = LocalDate.now(service.zone).minusDays(DAYS).atStartOfDay().atOffset(service.zone);
        int[] clients = new int[8];
        Path log = home.resolve("big.log");
        try (var out = Files.newBufferedWriter(log)) {
            for (int i = 0; i < LINES; i++) {
                int slot = random.nextInt(clients.length);
                boolean isNew = random.nextInt(4) == 0;
                if (isNew) clients[slot] = random.nextInt(LINES / DAYS);
                int client = clients[slot];
                int kind = random.nextInt(40);
                String page = "/article/" + (int) Math.pow(2_000, random.nextDouble());
                out.write(line("10.0." + client / 256 % 256 + "." + client % 256,
                        start.plusSeconds(i * 86_400L * DAYS / LINES),
                        kind == 0 ? "POST /login" : kind == 1 ? "GET /site.css" : "GET " + page + "?n=" + kind,
                        kind == 2 ? 404 : kind == 3 ? 304 : 200,
                        !isNew ? "https://big.example/" : kind < 15 ? "-" : "https://from" + kind + ".example/a",
                        client % 20 == 0 ? "Mozilla/5.0 (compatible; bingbot/2.0)" : BROWSERS.get(client % 3)));
            }
        }
        return log;
    }

    private static Map<String, Long> countWithAwk(Path log) throws Exception {
        Process awk = new ProcessBuilder("awk", "-f", "src/test/resources/moldau/trials/analytics/count.awk",
                log.toString()).redirectErrorStream(true).start();
        var counts = new TreeMap<String, Long>();
        awk.inputReader().lines().map(line -> line.split("=")).forEach(at -> counts.put(at[0], Long.valueOf(at[1])));
        assertEquals(0, awk.waitFor());
        return counts;
    }

    private static Map<String, Long> counts(JsonNode report) {
        var counts = new TreeMap<String, Long>();
        for (String name : List.of("visitors", "visits", "views", "bounces", "durationMs")) {
            counts.put(name, report.get("total").get(name).asLong());
        }
        for (JsonNode row : report.at("/lists/page/rows")) {
            counts.put("page " + row.get("name").asText(), row.get("views").asLong());
        }
        for (JsonNode row : report.at("/lists/source/rows")) {
            counts.put("source " + row.get("name").asText(), row.get("visits").asLong());
        }
        for (JsonNode point : report.get("points")) {
            String time = TIME.format(Instant.ofEpochMilli(point.get("at").asLong()).atOffset(service.zone));
            counts.put("day " + time.split(":")[0], point.get("views").asLong());
        }
        return counts;
    }

    @Test
    @Tag("slow")
    void anImportThatIsInterruptedAndRepeatedGivesTheCountsOfAPlainScript() throws Exception {
        Path log = generate();
        Map<String, Long> expected = countWithAwk(log);
        var packed = new ByteArrayOutputStream();
        try (var gzip = new GZIPOutputStream(packed)) {
            Files.copy(log, gzip);
        }
        Path cut = Files.write(home.resolve("cut.gz"), Arrays.copyOf(packed.toByteArray(), packed.size() / 10 * 9));
        Path whole = Files.write(home.resolve("whole.gz"), packed.toByteArray());
        Path other = Files.writeString(home.resolve("other.csv"), "page,views\n/,3\n");

        long began = System.nanoTime();
        var result = service.importLogs("big.example=" + cut, "big.example=" + other, "big.example=" + log,
                "big.example=" + whole);
        long imported = System.nanoTime();

        assertEquals(1, result.exit(), result.output());
        assertTrue(result.output().matches("(?s).*cut.gz: .*other.csv: this is not an access log.*line 1.*"
                + "big.log: [1-9].*the lines up to \\d+0000 were imported before.*whole.gz: 0 page views.*"),
                result.output());
        service.await("status", status -> status.path("people").asLong() >= expected.get("views"));
        long counted = System.nanoTime();
        LocalDate today = LocalDate.now(service.zone);
        String period = today.minusDays(DAYS) + ".." + today.minusDays(1);
        JsonNode report = service.await("report?limit=10000&period=" + period,
                answer -> answer.at("/total/views").asLong() >= expected.get("views"));
        assertEquals(expected, counts(report));
        if (!IS_BENCHMARK) return;
        System.out.printf("%d lines, %d page views, %d visitors: imported after %d ms, counted after %d ms%n", LINES,
                expected.get("views"), expected.get("visitors"), (imported - began) / 1_000_000,
                (counted - began) / 1_000_000);
        System.out.println("the service has used " + service.cpuMs() + " ms of CPU");
        for (int i = 0; i < 3; i++) {
            long cpuMs = service.cpuMs();
            long asked = System.nanoTime();
            service.await("report?period=12mo", _ -> true);
            System.out.printf("the report of a year took %d ms, and %d ms of CPU%n",
                    (System.nanoTime() - asked) / 1_000_000, service.cpuMs() - cpuMs);
        }
        System.out.println("live heap: " + service.liveHeap());
        Browser.walk(home, "analytics-year.mjs", "http://127.0.0.1:" + service.dashboardPort,
                AnalyticsProcess.PASSWORD);
        System.out.print(Files.readString(home.resolve("analytics-year.mjs.txt")));
    }

    @Test
    void aShorterLogThatBeginsAlikeIsImportedAndAnOlderCopyIsNot() throws Exception {
        // Requests that are no page views leave the counts of the other tests alone.
        var time = OffsetDateTime.now();
        String check = line("10.0.0.1", time, "HEAD /healthz", 200, "-", "checker");
        String first = line("192.0.2.1", time, "POST /first", 200, "-", BROWSERS.getFirst());
        String second = line("192.0.2.2", time, "POST /second", 200, "-", BROWSERS.getFirst());
        Path one = Files.writeString(home.resolve("one.log"), check + first.repeat(20));
        Path copy = Files.writeString(home.resolve("copy.log"), check + first.repeat(6) + first.substring(0, 30));
        Path two = Files.writeString(home.resolve("two.log"), check + second.repeat(9));

        var result = service.importLogs("live.example=" + one, "live.example=" + copy, "live.example=" + two);

        assertEquals(0, result.exit(), result.output());
        assertTrue(result.output().matches("(?s).*copy.log: [^\n]* 0 other requests.*two.log: [^\n]* 10 other.*"),
                result.output());
    }

    private static String view(String page) {
        return line("192.0.2.7", OffsetDateTime.now(), "GET " + page, 200, "-", BROWSERS.getFirst());
    }

    private static void awaitFollowedViews(int views) throws Exception {
        JsonNode report = service.await("report?site=followed.example&period=today",
                answer -> answer.at("/lists/page/count").asInt() == views);
        assertEquals(views, report.at("/total/views").asInt(), report.toString());
    }

    @Test
    void aFollowedLogIsReadOnceAcrossBothKindsOfRotation() throws Exception {
        Path rotated = home.resolve("followed.log.1");
        String second = view("/2");
        Files.writeString(followed, view("/1") + "not a request from 192.0.2.7\n" + second.substring(0, 60), APPEND);
        awaitFollowedViews(1);

        Files.move(followed, rotated);
        Files.writeString(followed, view("/3") + view("/4"));
        Files.writeString(rotated, second.substring(60), APPEND);
        awaitFollowedViews(4);

        // As with copytruncate, the copy has a line that the follower has not seen.
        Files.delete(rotated);
        Files.writeString(rotated, Files.readString(followed) + view("/5"));
        Files.writeString(followed, view("/6"));
        awaitFollowedViews(6);
        service.await("status", status -> status.path("deadLetters").asInt() == 1);
    }

    private static int post(String address, String form) throws Exception {
        return service.send(service.request(service.collectorPort, "/event").header("X-Forwarded-For", address)
                .header("User-Agent", "a bot").POST(HttpRequest.BodyPublishers.ofString(form))).statusCode();
    }

    @Test
    void thePublicListenerTakesOnlyPageViewsWithinItsLimits() throws Exception {
        for (String path : List.of("/", "/analytics", "/api/analytics/report", "/api/token", "/health")) {
            assertEquals(404, service.send(service.request(service.collectorPort, path)).statusCode(), path);
        }
        assertEquals(403, post("192.0.2.1", "u=https://other.example/"));
        assertEquals(400, post("192.0.2.1", "nothing"));
        assertEquals(400, post("192.0.2.1", "u=https://live.example/&s=Paid&c=1.5"));
        assertEquals(413, post("192.0.2.1", "u=https://live.example/" + "x".repeat(5_000)));
        // The limit starts again each minute, which may happen once during this loop.
        int accepted = 0;
        while (accepted <= 2 * RATE_LIMIT && post("192.0.2.2", "u=https://live.example/") == 202) accepted++;
        assertTrue(accepted >= RATE_LIMIT && accepted <= 2 * RATE_LIMIT, accepted + " were accepted");
        assertEquals(202, post("192.0.2.3", "u=https://live.example/"));
        service.await("status", status -> status.get("refused").asInt() == 5);
    }

    @Test
    void theDashboardNeedsItsPasswordAndLimitsWrongOnes() throws Exception {
        for (String path : List.of("/analytics", "/api/analytics/report", "/api/analytics/status")) {
            assertEquals(401, service.send(service.request(service.dashboardPort, path)).statusCode(), path);
        }
        int refused = 0;
        var wrong = service.dashboard("/api/analytics/status", "wrong").header("X-Forwarded-For", "192.0.2.9");
        while (refused <= 20 && service.send(wrong).statusCode() == 401) refused++;
        assertTrue(refused >= 10 && refused <= 20, refused + " were checked");
        for (String query : List.of("period=soon", "period=2026-02-30..2026-03-01", "funnel=/", "lists=x")) {
            var request = service.dashboard("/api/analytics/report?" + query, AnalyticsProcess.PASSWORD);
            assertEquals(400, service.send(request).statusCode(), query);
        }
    }
}
