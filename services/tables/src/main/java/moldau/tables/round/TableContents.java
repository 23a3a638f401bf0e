package moldau.tables.round;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Objects;
import java.util.function.Supplier;
import org.apache.iceberg.DataFile;
import org.apache.iceberg.DeleteFile;
import org.apache.iceberg.SnapshotSummary;
import org.apache.iceberg.TableMetadata;
import org.apache.iceberg.util.ContentFileUtil;

/// The files of a table's current snapshot.
///
/// @param files the oldest first
/// @param dangling the delete files whose data files another program has rewritten
/// @param hasOtherDeletes whether a delete file names values, or the rows of several data files
public record TableContents(List<StoredFile> files, List<DeleteFile> dangling, boolean hasOtherDeletes) {
    public static TableContents of(List<DataFile> data, List<DeleteFile> deletes) {
        var byData = new HashMap<String, List<DeleteFile>>();
        for (DeleteFile each : deletes.stream().sorted(Comparator.comparingLong(DeleteFile::recordCount)).toList()) {
            byData.computeIfAbsent(ContentFileUtil.referencedDataFileLocation(each), _ -> new ArrayList<>()).add(each);
        }
        boolean hasOtherDeletes = byData.remove(null) != null;
        var files = new ArrayList<StoredFile>();
        for (DataFile each : data.stream().sorted(Comparator.comparing(DataFile::dataSequenceNumber)).toList()) {
            files.add(new StoredFile(each, Objects.requireNonNullElse(byData.remove(each.location()), List.of())));
        }
        return new TableContents(files, byData.values().stream().flatMap(List::stream).toList(), hasOtherDeletes);
    }

    public static boolean mayHaveDeletes(TableMetadata table) {
        return LastCommit.total(table, SnapshotSummary.TOTAL_DELETE_FILES_PROP) != 0;
    }

    /// The rows that a reader sees; -1 if that is unknown. Without delete files, no manifest has to be read for it.
    public static long rows(TableMetadata table, Supplier<TableContents> contents) {
        return !mayHaveDeletes(table) ? LastCommit.total(table, SnapshotSummary.TOTAL_RECORDS_PROP)
                : contents.get().hasOtherDeletes ? -1
                : contents.get().files.stream().mapToLong(StoredFile::liveRows).sum();
    }
}
