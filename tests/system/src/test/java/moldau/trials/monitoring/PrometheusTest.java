package moldau.trials.monitoring;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assertions.fail;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.net.URI;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import moldau.trials.kit.FreePort;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.core.ObjectReadContext;
import tools.jackson.core.json.JsonFactory;

/// A real Prometheus scrapes a node, loads the rules, and is asked every query of the boards as their files have it.
@Tag("long")
@Timeout(180)
@Tag("manual")
@Tag("services")
@Tag("moldau.broker.metrics")
class PrometheusTest {
    private static final Pattern NAME = Pattern.compile("(kafka|moldau|process|jvm)_\\w+");
    private static final String PARTITION = "{topic=\"clicks\",partition=\"0\"}";
    private static final String GROUP = "{consumergroup=\"readers\",topic=\"clicks\"}";
    private static final Duration PATIENCE = Duration.ofSeconds(150);
    private static final String AWAITED = "query?query=" + URLEncoder.encode(
            "{__name__=~\"up|ALERTS|moldau_warning|kafka_consumergroup_lag_seconds\"}", StandardCharsets.UTF_8);

    @TempDir
    Path home;

    private final String address = "127.0.0.1:" + FreePort.next();
    /// The time of the scrape that all queries are about. A later one may take more than its second, and then has no
    /// series at all.
    private String moment;
    private Set<String> ofTheCode;

    @Test
    void everyQueryOfBoardsAndRulesFindsWhatANodeTells() throws Exception {
        assumeTrue(Stream.of(System.getenv("PATH").split(":"))
                .anyMatch(each -> Files.isExecutable(Path.of(each, "prometheus"))), "Prometheus is not installed");
        try (var node = new WatchedNode(home.resolve("data"))) {
            Process prometheus = start(node.address().getAuthority());
            try {
                long deadlineNanos = System.nanoTime() + PATIENCE.toNanos();
                while (!hasScraped()) {
                    if (System.nanoTime() > deadlineNanos) fail("Of all it waits for, Prometheus has " + get(AWAITED));
                    assertTrue(prometheus.isAlive(), Files.readString(home.resolve("said.txt")));
                    Thread.sleep(250);
                }
                ofTheCode = MetricList.ofTheCode().names();
                boards();
                rules();
                namesOfKafkaExporter();
            } finally {
                prometheus.destroyForcibly().waitFor();
            }
        }
    }

    private Process start(String node) throws IOException {
        Path settings = Files.writeString(home.resolve("prometheus.yml"), """
                global: {scrape_interval: 1s, evaluation_interval: 1s}
                rule_files: ['%s']
                scrape_configs: [{job_name: moldau, static_configs: [{targets: ['%s']}]}]
                """.formatted(MonitoringFilesTest.FILES.resolve("alerts.yml").toAbsolutePath().normalize(), node));
        return new ProcessBuilder("prometheus", "--config.file=" + settings, "--web.listen-address=" + address,
                "--storage.tsdb.path=" + home.resolve("series")).redirectErrorStream(true)
                .redirectOutput(home.resolve("said.txt").toFile()).start();
    }

    /// Often enough for rates, since the node had its first look, in time for the lags, and with all rules looked at.
    private boolean hasScraped() {
        try {
            List<String> last = texts(get("query?query=timestamp(up)"), "value");
            if (last.isEmpty()) return false;
            moment = last.getFirst();
            return !values("ALERTS{alertname=\"GroupFallsBehind\",subject=\"readers\",alertstate=\"firing\"}"
                    + " and on (job) count_over_time(moldau_warning[1m]) > 1 and on (job) up == 1"
                    + " and on (job) kafka_consumergroup_lag_seconds"
                    + " and on (job) count_over_time(kafka_consumergroup_lag_seconds[1m]) > 1").isEmpty()
                    && !texts(get("rules"), "health").contains("unknown");
        } catch (IOException starting) {
            return false;
        }
    }

    private void boards() throws IOException {
        for (GrafanaBoards.Board board : GrafanaBoards.ALL) {
            List<String> queries = texts(
                    Files.readString(MonitoringFilesTest.FILES.resolve(board.name() + ".json")), "expr");
            assertEquals(board.panels().size(), queries.size());
            for (String each : queries) {
                String query = each.replace("$job", "moldau").replace("$topic", ".*").replace("$group", "readers")
                        .replace("$__rate_interval", "1m").replaceAll("\\$(cluster|namespace|service)", "");
                assertFinds(query);
            }
            for (GrafanaBoards.Choice each : board.choices()) {
                assertFinds(each.metric() + "{" + each.label() + "!=\"\"}");
            }
        }
    }

    /// No node reports the metrics of `moldau table run`, so a query of those has to be valid and name the code's.
    private void assertFinds(String query) throws IOException {
        List<String> found = values(query);
        if (query.contains("moldau_table_")) assertTrue(ofTheCode.containsAll(names(query)), query);
        else assertFalse(found.isEmpty(), query);
    }

    private static List<String> names(String query) {
        return NAME.matcher(query).results().map(MatchResult::group).toList();
    }

    private void rules() throws IOException {
        String loaded = get("rules");
        assertEquals(AlertRules.ALL.stream().map(_ -> "ok").toList(), texts(loaded, "health"), loaded);
        var holding = new ArrayList<String>();
        for (AlertRules.Alert each : AlertRules.ALL) {
            // The loops of a node that shares its process with tests may be busy or not.
            if (!values(each.query()).isEmpty() && !each.name().equals("LoopsBusy")) holding.add(each.name());
            for (String name : names(each.query())) assertFinds(name);
        }
        // These two depend on the machine's disk.
        holding.removeAll(List.of("DiskFills", "DiskSlow"));
        assertEquals(List.of("GroupFallsBehind", "GroupBehind"), holding);
    }

    private void namesOfKafkaExporter() throws IOException {
        for (var each : List.of(Map.entry("kafka_brokers", 1), Map.entry("kafka_broker_info{id=\"1\"}", 1),
                Map.entry("kafka_topic_partitions{topic=\"clicks\"}", 1),
                Map.entry("kafka_topic_partition_current_offset" + PARTITION, 10),
                Map.entry("kafka_topic_partition_oldest_offset" + PARTITION, 0),
                Map.entry("kafka_topic_partition_leader" + PARTITION, 1),
                Map.entry("kafka_topic_partition_leader_is_preferred" + PARTITION, 1),
                Map.entry("kafka_topic_partition_replicas" + PARTITION, 1),
                Map.entry("kafka_topic_partition_in_sync_replica" + PARTITION, 1),
                Map.entry("kafka_topic_partition_under_replicated_partition" + PARTITION, 0),
                Map.entry("kafka_consumergroup_current_offset" + PARTITION, 4),
                Map.entry("kafka_consumergroup_current_offset_sum" + GROUP, 4),
                Map.entry("kafka_consumergroup_lag" + PARTITION, 6),
                Map.entry("kafka_consumergroup_lag_sum" + GROUP, 6),
                Map.entry("kafka_consumergroup_members{consumergroup=\"readers\"}", 1))) {
            assertEquals(List.of(each.getValue().toString()), values(each.getKey()), each.getKey());
        }
    }

    private String get(String path) throws IOException {
        return WatchedNode.get(URI.create("http://" + address + "/api/v1/" + path));
    }

    /// Of each series that a query gives at the [#moment].
    ///
    /// @throws IOException if Prometheus does not take it
    private List<String> values(String query) throws IOException {
        return texts(get("query?time=" + moment + "&query=" + URLEncoder.encode(query, StandardCharsets.UTF_8)),
                "value");
    }

    /// The first text in each property of that name, wherever it is.
    private static List<String> texts(String json, String name) {
        var texts = new ArrayList<String>();
        try (JsonParser parser = new JsonFactory().createParser(ObjectReadContext.empty(), json)) {
            boolean isWanted = false;
            for (JsonToken token = parser.nextToken(); token != null; token = parser.nextToken()) {
                if (token == JsonToken.PROPERTY_NAME) isWanted = parser.currentName().equals(name);
                else if (isWanted && token == JsonToken.VALUE_STRING) texts.add(parser.getString());
            }
        }
        return texts;
    }
}
