package moldau.tables.round;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import moldau.tables.columns.RecordColumns;
import org.apache.iceberg.TableMetadata;

/// Decides which files have rows that are older than their table keeps them.
///
/// @param beforeMs the rows with earlier timestamps go
/// @param whole the files that have no other rows
/// @param mixed the next file that has others too; null if none is due
public record RowExpiry(long beforeMs, List<StoredFile> whole, StoredFile mixed) {
    /// The age of a table that keeps its rows for ever.
    public static final long NEVER = -1;
    private static final String KEEP_MS = "moldau.keep-rows-ms";
    /// A file is written again only when a row is this much overdue, or else it would be after each commit.
    private static final int OVERDUE_PARTS = 10;
    private static final long OVERDUE_MS_MAX = Duration.ofDays(1).toMillis();

    public static long keepMs(TableMetadata table) {
        return table.propertyAsLong(KEEP_MS, NEVER);
    }

    public static Map<String, String> properties(long keepMs) {
        return Map.of(KEEP_MS, Long.toString(keepMs));
    }

    public static RowExpiry of(TableMetadata table, List<StoredFile> files, long nowMs) {
        long keepMs = keepMs(table);
        if (keepMs < 0) return new RowExpiry(Long.MIN_VALUE, List.of(), null);
        int id = table.schema().findField(RecordColumns.TIMESTAMP).fieldId();
        long beforeMs = nowMs - keepMs;
        long overdueMs = beforeMs - Math.min(keepMs / OVERDUE_PARTS, OVERDUE_MS_MAX);
        List<StoredFile> whole =
                files.stream().filter(each -> each.latestMs(id) < beforeMs && !each.mayHaveNulls(id)).toList();
        return new RowExpiry(beforeMs, whole, !whole.isEmpty() ? null : files.stream()
                .filter(each -> each.mayHaveValues(id) && each.earliestMs(id) < overdueMs).findFirst().orElse(null));
    }

    public boolean isDue() {
        return !whole.isEmpty() || mixed != null;
    }
}
