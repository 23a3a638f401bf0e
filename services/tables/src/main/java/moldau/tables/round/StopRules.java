package moldau.tables.round;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import moldau.tables.round.TableStop.Cause;
import org.apache.iceberg.DataOperations;
import org.apache.iceberg.Snapshot;
import org.apache.iceberg.TableMetadata;

/// Finds what keeps a table from going on, before a round reads a record.
public final class StopRules {
    public static final int FORMAT_VERSION = 2;

    private StopRules() {}

    /// All reasons, with those first that `moldau table resume` cannot lift.
    ///
    /// @param contents is asked only if the table has delete files
    /// @param topic null to look only at the table
    public static List<TableStop> of(TableMetadata table, TableRecord record, Supplier<TableContents> contents,
            TopicState topic) {
        var stops = new ArrayList<TableStop>();
        if (foreignLayout(table, record.last(), contents) instanceof String what) {
            stops.add(new TableStop(Cause.FOREIGN_LAYOUT, "another program has " + what));
        }
        if (foreignRows(table, record.last(), contents) instanceof String what) {
            stops.add(new TableStop(Cause.FOREIGN_ROWS, "another program has " + what));
        }
        if (topic != null) stops.addAll(ofTopic(record.progress(), topic));
        if (record.progress().stop() != null) stops.add(record.progress().stop());
        return stops;
    }

    private static String foreignLayout(TableMetadata table, LastCommit last, Supplier<TableContents> contents) {
        if (table.formatVersion() != FORMAT_VERSION) return "changed the table's format version";
        if (!TableLayout.isKnown(table)) return "partitioned the table, and not by the day of one column";
        if (!last.hasColumnsOf(table)) return "changed the table's columns";
        return TableContents.mayHaveDeletes(table) && contents.get().hasOtherDeletes()
                ? "added delete files that do not each belong to one data file, which its rewrite has to remove" : null;
    }

    /// Others may replace files by files with the same rows, and expire snapshots, ours among them.
    private static String foreignRows(TableMetadata table, LastCommit last, Supplier<TableContents> contents) {
        String rolledBack = "rolled the table back before the snapshot " + last.snapshotId();
        Snapshot at = table.currentSnapshot();
        if (at == null && last.sequenceNumber() > 0) return rolledBack;
        while (at != null && at.snapshotId() != last.snapshotId()) {
            if (at.sequenceNumber() <= last.sequenceNumber()) return rolledBack;
            if (!DataOperations.REPLACE.equals(at.operation())) {
                return "changed the table's rows, by the " + at.operation() + " of the snapshot " + at.snapshotId();
            }
            at = at.parentId() == null ? null : table.snapshot(at.parentId());
        }
        long rows = TableContents.rows(table, contents);
        return rows < 0 || last.rows() < 0 || rows == last.rows() ? null
                : "changed the number of rows from " + last.rows() + " to " + rows;
    }

    private static List<TableStop> ofTopic(TableProgress progress, TopicState topic) {
        if (!progress.isOf(topic)) {
            return List.of(new TableStop(Cause.OTHER_TOPIC, "the topic was created again, or is another cluster's:"
                    + " its id is " + topic.id() + ", and the table has read " + progress.topicId()));
        }
        var stops = new ArrayList<TableStop>();
        topic.partitions().forEach((partition, range) -> {
            long next = progress.next(partition, topic).offset();
            if (next < range.start()) {
                stops.add(new TableStop(Cause.GAP, "the offsets " + next + " to " + (range.start() - 1)
                        + " of partition " + partition + " were deleted before the table had them"));
            } else if (range.validEnd() == TopicState.Range.UNKNOWN) {
                stops.add(new TableStop(Cause.TRUNCATED_LOG, "the log of partition " + partition + " has gone back to"
                        + " an earlier leader epoch, and may have other records before offset " + next));
            } else if (next > range.validEnd()) {
                stops.add(new TableStop(Cause.TRUNCATED_LOG, "the log of partition " + partition + " has lost the"
                        + " offsets " + range.validEnd() + " to " + (next - 1) + ", which the table has"));
            }
        });
        return stops;
    }
}
