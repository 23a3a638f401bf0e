package moldau.cli.table;

import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import moldau.base.Amounts;
import moldau.base.Printable;
import moldau.base.failure.Exit;
import moldau.base.failure.Failure;
import moldau.cli.options.Arguments;
import moldau.cli.session.ClusterClients;
import moldau.cli.session.Session;
import moldau.cli.terminal.JsonObject;
import moldau.cli.terminal.ProgressLine;
import moldau.cli.terminal.Table;
import moldau.cli.terminal.Terminal;
import moldau.client.Refused;
import moldau.client.Unreachable;
import moldau.tables.TableCluster;
import moldau.tables.TableInspection;
import moldau.tables.TableReport;
import moldau.tables.TableTarget;
import moldau.tables.place.TablePlace;
import moldau.tables.round.TableRecord;
import moldau.tables.round.TableStop;
import moldau.tables.round.TopicState;

/// `moldau table status`. It reads the tables and asks the cluster, so it needs no running writer.
final class TableStatus {
    private final Terminal terminal;
    private final ClusterClients cluster;
    private boolean isClusterAway;
    private boolean isComplete = true;

    /// @param stop null unless the table is stopped
    private record Line(TableReport report, TableStop stop) {
        static Line of(TableInspection table, TopicState topic) {
            return new Line(table.report(topic), table.stops(topic).stream().findFirst().orElse(null));
        }

        String topic() {
            return report.record().topic();
        }

        String state() {
            if (stop != null) return "stopped";
            return report.lag() == null ? "unknown" : report.lag() == 0 ? "caught-up" : "behind";
        }
    }

    private TableStatus(Terminal terminal, ClusterClients cluster) {
        this.terminal = terminal;
        this.cluster = cluster;
    }

    static int run(Terminal terminal, Arguments given) {
        return Session.run(terminal, given, null, cluster -> PlaceOption.use(terminal, given, false, place -> {
            var status = new TableStatus(terminal, cluster);
            List<Line> lines = given.words().isEmpty() ? status.all(place)
                    : given.words().stream().map(each -> status.line(find(place, each))).toList();
            if (given.has("--output")) lines.forEach(each -> terminal.out().println(json(each)));
            else status.print(lines);
            terminal.out().flush();
            List<Line> stopped = lines.stream().filter(each -> each.stop != null).toList();
            stopped.forEach(each -> terminal.print(PlaceOption.stopped(each.topic(), each.stop)));
            return stopped.isEmpty() && status.isComplete ? Exit.OK : Exit.FAILED;
        }));
    }

    static TableInspection find(TablePlace place, String topic) {
        TableInspection table = TableInspection.of(place, TableTarget.tableOf(topic));
        if (table == null) {
            throw Failure.of(Exit.NOT_FOUND, "M-2272 NO_TABLE", "this place has no table of " + Printable.escape(topic))
                    .hint("list its tables", "moldau table status, without a topic");
        }
        table.record().expect(topic, null);
        return table;
    }

    static Failure changedMeanwhile() {
        return Failure.of(Exit.FAILED, "M-2271 TABLE_FAILED", "the table has changed meanwhile")
                .hint("look at it again", "moldau table status");
    }

    private List<Line> all(TablePlace place) {
        var lines = new ArrayList<Line>();
        for (String name : place.names()) {
            try {
                if (TableInspection.of(place, name) instanceof TableInspection table) lines.add(line(table));
            } catch (TableStop e) {
                terminal.err().println("note: left out " + Printable.escape(name + ": " + e.getMessage()));
            }
        }
        return lines;
    }

    private Line line(TableInspection table) {
        if (isClusterAway) return Line.of(table, null);
        try {
            return Line.of(table, table.lookAtTopic(new TableCluster(cluster.admin(), cluster.settings())));
        } catch (Refused | Unreachable e) {
            isClusterAway = e instanceof Unreachable;
            isComplete = false;
            terminal.err().println("warning: the lag is unknown: " + PlaceOption.reason(e));
            return Line.of(table, null);
        }
    }

    private void print(List<Line> lines) {
        var table = new Table("TOPIC", "TABLE", "MODE", "ROWS", "ERRORS", "LAG", "FILES", "SIZE",
                "LAST-COMMIT", "STATE");
        for (Line line : lines) {
            TableReport each = line.report;
            TableRecord record = each.record();
            table.row(record.topic(), each.table(), record.mode(), each.rows() < 0 ? "?" : each.rows(),
                    each.errors(), each.lag() == null ? "?" : each.lag(),
                    each.files() < 0 ? "?" : each.files(), each.bytes() < 0 ? "?" : ProgressLine.size(each.bytes()),
                    Amounts.span(Math.max(0, System.currentTimeMillis() - record.changedMs())) + " ago",
                    line.state());
        }
        table.print(terminal.out());
    }

    private static JsonObject json(Line table) {
        TableReport report = table.report;
        TableRecord record = report.record();
        JsonObject line = new JsonObject().with("topic", record.topic()).with("table", report.table())
                .with("location", report.location()).with("mode", record.mode().toString()).with("state", table.state())
                .with("rows", known(report.rows())).with("records", record.progress().records())
                .with("errors", report.errors()).with("lag", known(report.lag()))
                .with("files", known(report.files())).with("bytes", known(report.bytes()))
                .with("lastCommitMs", record.changedMs());
        if (table.stop != null) line.with("cause", table.stop.reason().name()).with("message", table.stop.getMessage());
        return line;
    }

    private static BigDecimal known(Long count) {
        return count == null || count < 0 ? null : BigDecimal.valueOf(count);
    }
}
