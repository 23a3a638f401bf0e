package moldau.broker.metrics;

import java.util.List;
import moldau.base.metrics.Metric;
import moldau.base.metrics.Readings;

/// How the compaction of one event loop's logs is doing, at one moment.
///
/// @param dirtiest the largest fraction of a log that was due for compaction at the last check
/// @param lastMs how long the last compaction took
/// @param idleMs since the last check for logs to compact
public record CleanerFigures(double dirtiest, long lastMs, long idleMs, List<Uncleanable> uncleanable) {
    private static final Metric DIRTIEST = manager("max-dirty-percent",
            "Largest uncompacted part of a log that is due for compaction, in percent");
    private static final Metric IDLE = manager("time-since-last-run-ms",
            "Milliseconds since the log cleaner last checked for logs to compact");
    private static final Metric PARTITIONS = manager("uncleanable-partitions-count",
            "Partitions that are no longer compacted because of an error");
    private static final Metric BYTES = manager("uncleanable-bytes",
            "Size of the partitions that are no longer compacted because of an error");
    private static final Metric TIME = Metric.gauge("kafka.log", "LogCleaner", "max-clean-time-secs",
            "Seconds that the last compaction took; the longest among the event loops");

    /// A log that is not compacted again before the broker restarts.
    public record Uncleanable(String partition, String directory, long bytes) {}

    private static Metric manager(String name, String help) {
        return Metric.gauge("kafka.log", "LogCleanerManager", name, help);
    }

    /// Takes all event loops at once, because readings are added up and a maximum must not be.
    public static void tell(List<CleanerFigures> loops, List<String> directories, Readings to) {
        if (loops.isEmpty()) return;
        for (String each : directories) {
            to.value(PARTITIONS, 0, "logDirectory", each);
            to.value(BYTES, 0, "logDirectory", each);
        }
        CleanerFigures all = together(loops);
        for (Uncleanable each : all.uncleanable) {
            to.value(PARTITIONS, 1, "logDirectory", each.directory);
            to.value(BYTES, each.bytes, "logDirectory", each.directory);
        }
        to.value(DIRTIEST, Math.round(100 * Math.min(1, all.dirtiest)));
        to.value(TIME, all.lastMs / 1e3);
        to.value(IDLE, all.idleMs);
    }

    /// Returns the largest of each figure, and all uncleanable logs.
    public static CleanerFigures together(List<CleanerFigures> parts) {
        return new CleanerFigures(
                parts.stream().mapToDouble(CleanerFigures::dirtiest).max().orElse(0),
                parts.stream().mapToLong(CleanerFigures::lastMs).max().orElse(0),
                parts.stream().mapToLong(CleanerFigures::idleMs).max().orElse(0),
                parts.stream().flatMap(each -> each.uncleanable.stream()).toList());
    }
}
