package moldau.tables;

import moldau.tables.place.TableVersion;
import moldau.tables.round.LastCommit;
import moldau.tables.round.TableProgress;
import moldau.tables.round.TableRecord;
import moldau.tables.round.TopicState;
import org.apache.iceberg.Snapshot;
import org.apache.iceberg.SnapshotSummary;
import org.apache.iceberg.TableMetadata;

/// How a table is doing.
///
/// @param lag in offsets; null if the topic could not be asked
/// @param heldBack the part of the lag that an open transaction holds back
/// @param errors those that were not repaired
/// @param rows -1 if unknown, as are `files` and `bytes`
public record TableReport(String table, String location, TableRecord record, Long lag, long heldBack, long errors,
        long rows, long files, long bytes) {
    /// @param topic null if it could not be asked
    static TableReport of(String table, TableVersion version, TableRecord record, TopicState topic) {
        TableMetadata metadata = version.metadata();
        TableProgress progress = record.progress();
        boolean isLagKnown = topic != null && progress.isOf(topic);
        boolean isOurs = metadata.currentSnapshot() instanceof Snapshot it
                && it.snapshotId() == record.last().snapshotId();
        return new TableReport(table, metadata.location(), record, isLagKnown ? progress.lag(topic) : null,
                isLagKnown ? progress.lag(topic) - progress.readable(topic) : 0,
                progress.errors() - TableRecord.repaired(metadata.properties()),
                isOurs ? record.last().rows() : version.rows(),
                LastCommit.total(metadata, SnapshotSummary.TOTAL_DATA_FILES_PROP),
                LastCommit.total(metadata, SnapshotSummary.TOTAL_FILE_SIZE_PROP));
    }
}
