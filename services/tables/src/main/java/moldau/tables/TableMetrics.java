package moldau.tables;

import java.util.List;
import moldau.base.metrics.Metric;
import moldau.base.metrics.Readings;

/// The metrics of a writer's tables. What is unknown has no value.
public final class TableMetrics {
    private static final String DOMAIN = "moldau";
    private static final String TYPE = "table";
    private static final Metric LAG = Metric.gauge(DOMAIN, TYPE, "lag",
            "The offsets that the table lacked after its latest read");
    private static final Metric ROWS = Metric.gauge(DOMAIN, TYPE, "rows", "The rows of the table");
    private static final Metric FILES = Metric.gauge(DOMAIN, TYPE, "files", "The data files of the table");
    private static final Metric BYTES = Metric.gauge(DOMAIN, TYPE, "size_bytes", "The size of the table's data files");
    private static final Metric RECORDS = Metric.total(DOMAIN, TYPE, "records_total",
            "The records that the table has read since it was created");
    private static final Metric ERRORS = Metric.total(DOMAIN, TYPE, "errors_total",
            "The records that did not fit the table's columns");
    private static final Metric LAST_COMMIT = Metric.gauge(DOMAIN, TYPE, "last_commit_timestamp_seconds",
            "When the table's rows or offsets last changed");
    private static final Metric STOPPED = Metric.gauge(DOMAIN, TYPE, "stopped",
            "1 if the table waits for a person's decision");
    private static final Metric FAILING = Metric.gauge(DOMAIN, TYPE, "failing",
            "1 if the latest attempt has failed, and will be repeated");

    private TableMetrics() {}

    /// @param isWaiting whether a round waits for a bucket. That can take minutes, and holds up all tables.
    public static Readings of(List<TableWriter.Health> tables, boolean isWaiting) {
        var to = new Readings();
        for (TableWriter.Health each : tables) {
            String[] tags = {"topic", each.target().topic(), "table", each.target().table()};
            boolean isFailing = each.failure() != null || isWaiting;
            to.value(STOPPED, each.stop() != null, tags);
            to.value(FAILING, isFailing, tags);
            TableReport report = each.report();
            if (report == null) continue;
            if (report.lag() != null && !isFailing) to.value(LAG, report.lag(), tags);
            if (report.rows() >= 0) to.value(ROWS, report.rows(), tags);
            if (report.files() >= 0) to.value(FILES, report.files(), tags);
            if (report.bytes() >= 0) to.value(BYTES, report.bytes(), tags);
            to.value(RECORDS, report.record().progress().records(), tags);
            to.value(ERRORS, report.record().progress().errors(), tags);
            to.value(LAST_COMMIT, report.record().changedMs() / 1_000, tags);
        }
        return to;
    }
}
