package moldau.trials.monitoring;

import java.util.ArrayList;
import java.util.List;

/// The boards for Grafana, of which the JSON files in `docs/monitoring` are made. In a query `{}` stands for the
/// chosen cluster, with whatever else is in the braces.
final class GrafanaBoards {
    private static final String TRAFFIC = "kafka_server_brokertopicmetrics_";
    private static final String REQUESTS = "kafka_network_requestmetrics_";
    private static final String CONTROLLER = "kafka_controller_kafkacontroller_";
    private static final String TOPIC = "topic=~\"$topic\"";
    private static final String GROUP = "consumergroup=~\"$group\"," + TOPIC;
    private static final String SOURCE = "\"datasource\": {\"type\": \"prometheus\", \"uid\": \"${datasource}\"}";

    /// @param legend null for a single figure
    /// @param isAlarm whether the figure turns red above 0
    record Panel(String title, String unit, String legend, String query, boolean isAlarm) {
        Panel(String title, String unit, String legend, String query) {
            this(title, unit, legend, query, false);
        }

        Panel {
            query = query.replace("{", "{" + chosen(AlertRules.CLUSTER_LABELS) + ",").replace(",}", "}");
        }
    }

    /// What can be chosen on a board: the values of a label.
    record Choice(String name, String metric, String label) {}

    /// @param ofEveryTarget a metric whose labels give the jobs and clusters that can be chosen
    record Board(String name, String title, String ofEveryTarget, List<Choice> choices, List<Panel> panels) {}

    private static final String OF_EVERY_NODE = "kafka_server_raftmetrics_current_epoch";
    private static final String OF_EVERY_WRITER = "moldau_table_stopped";

    private static final List<Panel> CLUSTER = List.of(
            figure("Brokers", "max(kafka_brokers{})"),
            figure("Active controllers", "sum(" + CONTROLLER + "activecontrollercount{})"),
            figure("Topics", "max(" + CONTROLLER + "globaltopiccount{})"),
            alarm("Offline partitions", "max(" + CONTROLLER + "offlinepartitionscount{})"),
            alarm("Under-replicated partitions", "sum(kafka_server_replicamanager_underreplicatedpartitions{})"),
            alarm("Warnings", "sum(moldau_warnings_open{})"),
            by("instance", "Bytes in", "Bps", rate(TRAFFIC + "bytesin_total{topic=\"\"}")),
            by("instance", "Bytes out", "Bps", rate(TRAFFIC + "bytesout_total{topic=\"\"}")),
            by("instance", "Produce latency, 99th percentile", "ms",
                    REQUESTS + "totaltimems{request=\"Produce\",quantile=\"0.99\"}"),
            by("request", "Requests", "reqps", rate(REQUESTS + "requests_total{}")),
            by("instance", "Partition leaders", "short", "kafka_server_replicamanager_leadercount{}"),
            by("rule", "Warnings", "short", "moldau_warnings_open{}"),
            new Panel("Disk in use", "percentunit", "{{instance}} {{directory}}",
                    "1 - moldau_disk_free_bytes{} / moldau_disk_total_bytes{}"),
            new Panel("Flush time, median", "ms", "{{instance}} {{directory}}",
                    "moldau_disk_flush_ms{" + AlertRules.MEDIAN + "}"),
            new Panel("Flush time, 99th percentile", "ms", "{{instance}} {{directory}}",
                    "moldau_disk_flush_ms{quantile=\"0.99\"}"),
            by("instance", "Event loop idle time", "percentunit",
                    "kafka_network_socketserver_networkprocessoravgidlepercent{}"),
            by("instance", "Connections", "short", "kafka_server_socket_server_metrics_connection_count{}"),
            by("instance", "CPU cores in use", "short", rate("process_cpu_seconds_total{}")),
            by("instance", "Heap in use", "bytes", "jvm_memory_used_bytes{area=\"heap\"}"),
            by("instance", "ISR shrinks", "ops",
                    rate("kafka_server_replicamanager_isrshrinks_total{}")));

    private static final List<Panel> TOPICS = List.of(
            by("topic", "Records produced", "rps",
                    rate(TRAFFIC + "messagesin_total{topic!=\"\"," + TOPIC + "}")),
            by("topic", "Bytes in", "Bps", rate(TRAFFIC + "bytesin_total{topic!=\"\"," + TOPIC + "}")),
            by("topic", "Bytes out", "Bps", rate(TRAFFIC + "bytesout_total{topic!=\"\"," + TOPIC + "}")),
            by("topic", "Size of all replicas", "bytes", "kafka_log_log_size{" + TOPIC + "}"),
            new Panel("Consumer lag in time", "s", "{{consumergroup}}",
                    "max by (consumergroup) (kafka_consumergroup_lag_seconds{" + GROUP + "})"),
            by("consumergroup", "Consumer lag in records", "short", "kafka_consumergroup_lag_sum{" + GROUP + "}"
                    + " unless on (consumergroup) moldau_lag_incomplete{unit=\"records\"} > 0"),
            by("consumergroup", "Records consumed", "rps",
                    "clamp_min(deriv(kafka_consumergroup_current_offset_sum{" + GROUP + "}[$__rate_interval]), 0)"),
            new Panel("Time until retention deletes unread records", "s", "{{consumergroup}}",
                    "min by (consumergroup) (kafka_consumergroup_retention_left_seconds{" + GROUP + "})"),
            by("consumergroup", "Members", "short",
                    "kafka_consumergroup_members{consumergroup=~\"$group\"}"));

    private static final List<Panel> TABLES = List.of(
            figure("Writers", "count(count by (instance) (" + ofTables("stopped") + "))"),
            figure("Tables", "count(" + perTable(ofTables("stopped")) + ")"),
            alarm("Stopped tables", "sum(" + perTable(ofTables("stopped")) + ")"),
            alarm("Failing tables", "sum(" + perTable(ofTables("failing")) + ")"),
            figure("Rows", "sum(" + perTable(ofTables("rows")) + ")"),
            figure("Records that did not fit", "sum(" + perTable(ofTables("errors_total")) + ")"),
            byTable("Lag in offsets", "short", ofTables("lag")),
            byTable("Time since the last commit", "s", "time() - " + ofTables("last_commit_timestamp_seconds")),
            byTable("Stopped or failing", "short", ofTables("stopped") + " + " + ofTables("failing")),
            byTable("Records read", "rps", rate(ofTables("records_total"))),
            byTable("Records that do not fit", "rps", rate(ofTables("errors_total"))),
            byTable("Rows", "short", ofTables("rows")),
            byTable("Size of the data files", "bytes", ofTables("size_bytes")),
            byTable("Data files", "short", ofTables("files")));

    static final List<Board> ALL = List.of(
            new Board("cluster", "Moldau: cluster", OF_EVERY_NODE, List.of(), CLUSTER),
            new Board("topics-and-groups", "Moldau: topics and groups", OF_EVERY_NODE,
                    List.of(new Choice("topic", "kafka_topic_partitions", "topic"),
                            new Choice("group", "kafka_consumergroup_members", "consumergroup")), TOPICS),
            new Board("tables", "Moldau: Iceberg tables", OF_EVERY_WRITER,
                    List.of(new Choice("topic", OF_EVERY_WRITER, "topic")), TABLES));

    private GrafanaBoards() {}

    private static Panel figure(String title, String query) {
        return new Panel(title, "short", null, query);
    }

    private static Panel alarm(String title, String query) {
        return new Panel(title, "short", null, query, true);
    }

    private static String colors(Panel panel) {
        String mode = panel.legend == null ? "fixed" : "palette-classic";
        return !panel.isAlarm ? "\"color\": {\"mode\": \"" + mode + "\"}"
                : """
                "color": {"mode": "thresholds"}, "thresholds": {"mode": "absolute",
                  "steps": [{"color": "green", "value": null}, {"color": "red", "value": 1}]}""";
    }

    private static Panel by(String label, String title, String unit, String query) {
        return new Panel(title, unit, "{{" + label + "}}", "sum by (" + label + ") (" + query + ")");
    }

    private static String ofTables(String metric) {
        return "moldau_table_" + metric + "{" + TOPIC + "}";
    }

    /// Two writers of one table report the same figures.
    private static String perTable(String query) {
        return "max by (table) (" + query + ")";
    }

    private static Panel byTable(String title, String unit, String query) {
        return new Panel(title, unit, "{{table}}", perTable(query));
    }

    private static String rate(String counter) {
        return "rate(" + counter + "[$__rate_interval])";
    }

    /// A label that the nodes lack has the empty value, which matches them.
    private static String chosen(List<String> labels) {
        return String.join(",", labels.stream().map(each -> each + "=\"$" + each + "\"").toList());
    }

    /// @param within the labels that are chosen before this one
    private static String variable(Choice choice, List<String> within, boolean takesSeveral) {
        return "{\"name\": \"%s\", \"type\": \"query\", %s, \"refresh\": 2, \"sort\": 1,%s\n \"query\": %s}".formatted(
                choice.name, SOURCE,
                takesSeveral ? " \"multi\": true, \"includeAll\": true, \"allValue\": \".*\"," : "",
                quoted("label_values(" + choice.metric + "{" + chosen(within) + "}, " + choice.label + ")"));
    }

    static String json(Board board) {
        var choices = new ArrayList<>(List.of(
                "{\"name\": \"datasource\", \"type\": \"datasource\", \"query\": \"prometheus\"}"));
        List<String> labels = AlertRules.CLUSTER_LABELS;
        for (String each : labels) {
            List<String> before = labels.subList(0, labels.indexOf(each));
            choices.add(variable(new Choice(each, board.ofEveryTarget, each), before, false));
        }
        for (Choice each : board.choices) choices.add(variable(each, labels, true));
        var panels = new ArrayList<String>();
        int x = 0;
        int y = 0;
        for (Panel each : board.panels) {
            boolean isFigure = each.legend == null;
            int width = isFigure ? 4 : 8;
            int height = isFigure ? 4 : 8;
            panels.add("""
                    {"id": %d, "type": "%s", "title": %s, "gridPos": {"x": %d, "y": %d, "w": %d, "h": %d},
                     %s,
                     "fieldConfig": {"defaults": {"unit": "%s", "min": 0, %s}, "overrides": []},
                     "targets": [{"refId": "A", "instant": %b, "legendFormat": %s,
                       "expr": %s}]}""".formatted(panels.size() + 1, isFigure ? "stat" : "timeseries",
                    quoted(each.title), x, y, width, height, SOURCE, each.unit, colors(each), isFigure,
                    quoted(isFigure ? "" : each.legend), quoted(each.query)));
            x = (x + width) % 24;
            if (x == 0) y += height;
        }
        return """
                {
                  "uid": "moldau-%s", "title": %s, "tags": ["moldau"], "schemaVersion": 39,
                  "time": {"from": "now-3h", "to": "now"}, "refresh": "30s", "graphTooltip": 1,
                  "templating": {"list": [
                %s  ]},
                  "panels": [
                %s  ]
                }
                """.formatted(board.name, quoted(board.title), String.join(",\n", choices).indent(4),
                String.join(",\n", panels).indent(4));
    }

    private static String quoted(String text) {
        return '"' + text.replace("\"", "\\\"") + '"';
    }
}
