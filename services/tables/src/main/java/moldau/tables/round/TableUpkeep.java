package moldau.tables.round;

import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.apache.iceberg.DataFile;
import org.apache.iceberg.TableMetadata;

/// Decides which of a table's files are written again.
public final class TableUpkeep {
    /// No merge makes a larger file.
    public static final long FILE_BYTES = 128L << 20;
    /// This many files of a similar size are merged, so each row is rewritten only a few times.
    private static final int SIMILAR_FILES = 8;
    private static final int MERGED_FILES_MAX = 64;
    private static final long SMALL_BYTES = FILE_BYTES / 4;
    private static final int SIZE_CLASSES = 4;
    /// Names the sequence number of a commit and its time. It moves on once a day.
    private static final String DAY_MARK = "moldau.day-mark";
    private static final long DAY_MS = Duration.ofDays(1).toMillis();

    private TableUpkeep() {}

    /// The files to merge next, in their order; empty if none.
    ///
    /// A file is rewritten by itself once half of its rows are deleted, which costs one row for each that was replaced.
    /// So that the bytes of deleted rows do not stay for long, any deleted row is enough in a file that is older than
    /// the day's mark.
    ///
    /// @param files the oldest first
    public static List<StoredFile> toMerge(List<StoredFile> files, TableMetadata table, long nowMs) {
        long[] mark = dayMark(table);
        // A table without new records does not move its mark.
        long marked = mark[1] > 0 && nowMs - mark[1] >= DAY_MS ? Long.MAX_VALUE : mark[0];
        var byPartition = new LinkedHashMap<String, List<StoredFile>>();
        for (StoredFile each : files) {
            byPartition.computeIfAbsent(each.data().specId() + " " + each.data().partition(), _ -> new ArrayList<>())
                    .add(each);
        }
        return byPartition.values().stream().map(TableUpkeep::similar).filter(each -> !each.isEmpty()).findFirst()
                .orElseGet(() -> files.stream().filter(each -> isPurged(each, marked)).limit(1).toList());
    }

    private static boolean isPurged(StoredFile file, long marked) {
        return !file.deletes().isEmpty()
                && (2 * file.liveRows() <= file.data().recordCount() || file.data().dataSequenceNumber() <= marked);
    }

    private static List<StoredFile> similar(List<StoredFile> files) {
        for (int sizeClass = SIZE_CLASSES; sizeClass > 0; sizeClass--) {
            var similar = new ArrayList<StoredFile>();
            for (StoredFile each : files) if (sizeClass(each.data()) == sizeClass) similar.add(each);
            if (similar.size() < SIMILAR_FILES) continue;
            var chosen = new ArrayList<StoredFile>();
            long bytes = 0;
            for (StoredFile each : similar) {
                bytes += each.data().fileSizeInBytes();
                if (bytes > FILE_BYTES || chosen.size() == MERGED_FILES_MAX) break;
                chosen.add(each);
            }
            return chosen;
        }
        return List.of();
    }

    /// 0 for a file that is large enough, and one more for each eighth of that.
    private static int sizeClass(DataFile file) {
        int sizeClass = 0;
        for (long bound = SMALL_BYTES; file.fileSizeInBytes() < bound && sizeClass < SIZE_CLASSES;
                bound /= SIMILAR_FILES) {
            sizeClass++;
        }
        return sizeClass;
    }

    /// The properties that move the day's mark to the table's last commit; empty if that is not due.
    public static Map<String, String> nextDayMark(TableMetadata table, long nowMs) {
        long markedMs = dayMark(table)[1];
        if (nowMs - markedMs < DAY_MS) return Map.of();
        return Map.of(DAY_MARK, (markedMs == 0 ? 0 : table.lastSequenceNumber()) + " " + nowMs);
    }

    private static long[] dayMark(TableMetadata table) {
        String[] parts = table.property(DAY_MARK, "0 0").split(" ");
        return new long[] {Long.parseLong(parts[0]), Long.parseLong(parts[1])};
    }
}
