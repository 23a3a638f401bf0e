package moldau.trials.monitoring;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import moldau.records.json.PlainJson;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Prometheus's own `promtool` plays each incident in one of two clusters of three pods. Exactly the alerts that are
/// meant for it must fire, and only for that cluster.
@Tag("manual")
class AlertIncidentsTest {
    private static final int BEGINS_AT_MINUTE = 20;
    private static final int MINUTES = 20;
    private static final String GONE = "stale";
    private static final String ACTIVE = "kafka_controller_kafkacontroller_activecontrollercount";
    private static final String CONTROLLER = "kafka_controller_kafkacontroller_";
    private static final String REPLICAS = "kafka_server_replicamanager_";
    private static final String UNCLEAN = "kafka_controller_controllerstats_uncleanleaderelections_total";
    private static final String IDLE = "kafka_network_socketserver_networkprocessoravgidlepercent";
    private static final String SECONDS = "kafka_consumergroup_lag_seconds{consumergroup=\"billing\"}";
    private static final String FLUSH = "moldau_disk_flush_ms{directory=\"/data\",quantile=\"%s\"}";

    private static final String TABLE = "moldau_table_%s{topic=\"orders\"}";
    /// The number of the pod that writes tables, beside the three nodes.
    private static final int WRITER = 3;

    /// What each node reports while all is well. Pod 0 is the active controller.
    private static final Map<String, String> HEALTHY = Map.ofEntries(Map.entry("up", "1"), Map.entry(ACTIVE, "0"),
            Map.entry(CONTROLLER + "offlinepartitionscount", "0"), Map.entry(CONTROLLER + "fencedbrokercount", "0"),
            Map.entry(REPLICAS + "underminisrpartitioncount", "0"),
            Map.entry(REPLICAS + "underreplicatedpartitions", "0"),
            Map.entry(REPLICAS + "partitionswithlatetransactionscount", "0"),
            Map.entry("kafka_log_logmanager_offlinelogdirectorycount", "0"), Map.entry(UNCLEAN, "0"),
            Map.entry(SECONDS, "2"), Map.entry("moldau_lag_age_seconds", "4"),
            Map.entry("moldau_lag_unknown_partitions", "0"), Map.entry(IDLE, "0.9"),
            Map.entry(FLUSH.formatted("0.50"), "2"),
            Map.entry("process_open_fds", "200"), Map.entry("process_max_fds", "1000"));
    private static final Map<String, String> HEALTHY_WRITER = Map.of("up", "1", TABLE.formatted("stopped"), "0",
            TABLE.formatted("failing"), "0", TABLE.formatted("errors_total"), "7");

    /// @param changes by pod and metric, such as `0 up`. `*` stands for all metrics of the pod that are not named.
    private record Incident(String name, Set<String> alerts, Map<String, String> changes) {
        /// A value changes on the active controller.
        static Incident of(String alert, String metric, String value) {
            return new Incident(alert, Set.of(alert), Map.of("0 " + metric, value));
        }

        static Incident ofTable(String alert, String metric, String value) {
            return new Incident(alert, Set.of(alert), Map.of(WRITER + " " + TABLE.formatted(metric), value));
        }
    }

    private static List<Incident> incidents() {
        var all = new ArrayList<>(List.of(
                new Incident("nothing happens", Set.of(), Map.of()),
                new Incident("another controller takes over", Set.of(), Map.of("0 " + ACTIVE, "0", "1 " + ACTIVE, "1")),
                new Incident("a node does not respond", Set.of("NodeDown"), Map.of("2 up", "0", "2 *", GONE)),
                new Incident("a pod is gone", Set.of("BrokerFenced"),
                        Map.of("2 *", GONE, "0 " + CONTROLLER + "fencedbrokercount", "1")),
                new Incident("the cluster is scaled down", Set.of(), Map.of("2 *", GONE)),
                new Incident("all pods are gone", Set.of("NoSingleController"),
                        Map.of("0 *", GONE, "1 *", GONE, "2 *", GONE)),
                new Incident("only the pods of brokers are left", Set.of("NoSingleController"),
                        Map.of("0 " + ACTIVE, GONE, "1 " + ACTIVE, GONE, "2 " + ACTIVE, GONE)),
                new Incident("two controllers are active", Set.of("NoSingleController"), Map.of("1 " + ACTIVE, "1")),
                new Incident("a group's lag becomes unknown", Set.of("LagUnknown"),
                        Map.of("0 " + SECONDS, GONE, "0 moldau_lag_unknown_partitions", "3")),
                new Incident("a writer of tables does not respond", Set.of("TableWriterDown"),
                        Map.of(WRITER + " up", "0", WRITER + " *", GONE)),
                new Incident("a writer of tables is removed", Set.of(), Map.of(WRITER + " *", GONE)),
                Incident.ofTable("TableStopped", "stopped", "1"),
                Incident.ofTable("TableFails", "failing", "1"),
                Incident.ofTable("TableRecordsDoNotFit", "errors_total", "8"),
                Incident.of("NoSingleController", ACTIVE, "0"),
                Incident.of("PartitionsWithoutLeader", CONTROLLER + "offlinepartitionscount", "4"),
                Incident.of("TooFewReplicasInSync", REPLICAS + "underminisrpartitioncount", "1"),
                Incident.of("ReplicasBehind", REPLICAS + "underreplicatedpartitions", "7"),
                Incident.of("TransactionHangs", REPLICAS + "partitionswithlatetransactionscount", "1"),
                Incident.of("DirectoryFailed", "kafka_log_logmanager_offlinelogdirectorycount", "1"),
                Incident.of("UncleanElection", UNCLEAN, "1"),
                Incident.of("GroupBehind", SECONDS, "900"),
                Incident.of("LagNotMeasured", "moldau_lag_age_seconds", "120"),
                Incident.of("DiskSlow", FLUSH.formatted("0.50"), "80"),
                Incident.of("DiskSlow", FLUSH.formatted("0.5"), "80"),
                new Incident("a few flushes are slow", Set.of(), Map.of("0 " + FLUSH.formatted("0.99"), "300")),
                Incident.of("LoopsBusy", IDLE, "0.05"),
                Incident.of("FewFilesLeft", "process_open_fds", "950")));
        for (AlertRules.Alert each : AlertRules.ALL) {
            if (!each.query().contains("moldau_warning")) continue;
            String rule = switch (each.name()) {
                case "GroupAboutToLoseRecords" -> "retention-overtakes";
                case "TransactionWithoutCoordinator" -> "transaction-hangs";
                default -> each.name().replaceAll("(?<=.)([A-Z])", "-$1").toLowerCase(Locale.ROOT);
            };
            all.add(Incident.of(each.name(), "moldau_warning{rule=\"" + rule + "\",subject=\"x\"}", "1"));
        }
        return all;
    }

    @Test
    void everyAlertHasAnIncident() {
        assertEquals(AlertRules.ALL.stream().map(AlertRules.Alert::name).collect(Collectors.toSet()),
                incidents().stream().flatMap(each -> each.alerts.stream())
                        .collect(Collectors.toSet()));
    }

    @Test
    void eachIncidentFiresItsAlertsForItsClusterAlone(@TempDir Path home) throws Exception {
        play(home, incidents().stream().map(AlertIncidentsTest::test).toList());
    }

    /// Node 0 stops in minute 21, and node 1 reports the groups from minute 24 on. It does not know the lag of the
    /// stuck partition of `billing` until that has caught up, in minute 45. The group `deleted` never comes back.
    @Test
    void aGroupsAlertsOutlastARestartAndEndWhenItIsKnownToBeWellOrGone(@TempDir Path home) throws Exception {
        List<Map<String, String>> series = """
                kafka_consumergroup_lag_seconds{instance="0",consumergroup="billing"} 900+0x20 stale
                kafka_consumergroup_lag_seconds{instance="0",consumergroup="deleted"} 900+0x20 stale
                kafka_consumergroup_lag_seconds{instance="1",consumergroup="billing"} _x24 2+0x40
                kafka_consumergroup_members{instance="0",consumergroup="billing"} 1+0x20 stale
                kafka_consumergroup_members{instance="0",consumergroup="deleted"} 0+0x20 stale
                kafka_consumergroup_members{instance="1",consumergroup="billing"} _x24 1+0x40
                moldau_lag_incomplete{instance="1",consumergroup="billing",unit="seconds"} _x24 1+0x20 0+0x20
                moldau_lag_incomplete{instance="1",consumergroup="healthy",unit="seconds"} _x24 1+0x40
                moldau_warning{instance="0",rule="group-falls-behind",subject="billing"} 1+0x20 stale
                moldau_warning{instance="1",rule="group-falls-behind",subject="billing"} _x24 1+0x20 stale
                """.lines().map(each -> each.split(" ", 2)).map(it -> Map.of("series", it[0], "values", it[1]))
                .toList();

        play(home, List.of(Map.of("interval", "1m", "input_series", series, "promql_expr_test",
                List.of(firing(20, 3), firing(22, 3), firing(30, 2), firing(44, 2), firing(45, 1), firing(55, 0)))));
    }

    private static Map<String, Object> firing(int minute, int alerts) {
        return Map.of("expr", "count(ALERTS{alertstate=\"firing\"}) or vector(0)", "eval_time", minute + "m",
                "exp_samples", List.of(Map.of("labels", "{}", "value", alerts)));
    }

    private static void play(Path home, List<Map<String, Object>> tests) throws Exception {
        assumeTrue(Stream.of(System.getenv("PATH").split(":"))
                .anyMatch(each -> Files.isExecutable(Path.of(each, "promtool"))), "promtool is not installed");
        Files.writeString(home.resolve("alerts.yml"), AlertRules.yaml());
        Files.writeString(home.resolve("incidents.yml"), PlainJson.write(Map.of("rule_files", List.of("alerts.yml"),
                "evaluation_interval", "1m", "tests", tests)));

        Process promtool = new ProcessBuilder("promtool", "test", "rules", "incidents.yml").directory(home.toFile())
                .redirectErrorStream(true).start();

        String said = new String(promtool.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertEquals(0, promtool.waitFor(), said);
    }

    private static Map<String, Object> test(Incident incident) {
        var series = new ArrayList<Map<String, String>>();
        for (int pod = 0; pod <= WRITER; pod++) {
            series.addAll(series("shop", pod, incident.changes));
            series.addAll(series("bank", pod, Map.of()));
        }
        return Map.of("name", incident.name, "interval", "1m", "input_series", series, "promql_expr_test", List.of(
                Map.of("expr", "max by (alertname, namespace) (max_over_time(ALERTS{alertstate=\"firing\"}[1h]))",
                        "eval_time", BEGINS_AT_MINUTE + MINUTES + "m",
                        "exp_samples", incident.alerts.stream().map(each -> Map.of(
                                "labels", "{alertname=\"" + each + "\",namespace=\"shop\"}", "value", 1)).toList())));
    }

    private static List<Map<String, String>> series(String namespace, int pod, Map<String, String> changes) {
        var before = new HashMap<>(pod == WRITER ? HEALTHY_WRITER : HEALTHY);
        if (pod == 0) before.put(ACTIVE, "1");
        var metrics = new TreeSet<>(before.keySet());
        changes.keySet().stream().filter(each -> each.startsWith(pod + " ") && !each.endsWith("*"))
                .forEach(each -> metrics.add(each.substring(2)));
        String labels = "{job=\"%s\",namespace=\"%s\",service=\"pods\",instance=\"%s-%d\""
                .formatted(pod == WRITER ? "table-writer" : "moldau", namespace, namespace, pod);
        return metrics.stream().map(metric -> {
            String after = changes.getOrDefault(pod + " " + metric,
                    changes.getOrDefault(pod + " *", before.get(metric)));
            return Map.of("series", metric.contains("{") ? metric.replace("{", labels + ",") : metric + labels + "}",
                    "values", (before.containsKey(metric) ? before.get(metric) + "+0" : "_") + "x" + BEGINS_AT_MINUTE
                            + " " + (after.equals(GONE) ? GONE : after + "+0x" + MINUTES));
        }).toList();
    }
}
