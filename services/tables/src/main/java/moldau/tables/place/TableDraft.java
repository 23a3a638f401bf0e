package moldau.tables.place;

import java.util.Map;
import java.util.stream.Stream;
import moldau.tables.columns.RecordColumns;
import moldau.tables.columns.TableColumns;
import moldau.tables.round.FileChange;
import moldau.tables.round.LastCommit;
import moldau.tables.round.TableLayout;
import moldau.tables.round.TableProgress;
import moldau.tables.round.TableRecord;
import org.apache.iceberg.AppendFiles;
import org.apache.iceberg.BaseTable;
import org.apache.iceberg.DeleteFile;
import org.apache.iceberg.ExpireSnapshots;
import org.apache.iceberg.LocationProviders;
import org.apache.iceberg.RewriteFiles;
import org.apache.iceberg.RowDelta;
import org.apache.iceberg.Schema;
import org.apache.iceberg.SnapshotUpdate;
import org.apache.iceberg.Table;
import org.apache.iceberg.TableMetadata;
import org.apache.iceberg.TableOperations;
import org.apache.iceberg.UpdatePartitionSpec;
import org.apache.iceberg.expressions.Expressions;
import org.apache.iceberg.io.FileIO;
import org.apache.iceberg.io.LocationProvider;
import org.apache.iceberg.types.Types.NestedField;

/// The next version of a table, made in memory with one new snapshot.
///
/// Iceberg's library would retry a commit on top of a newer version, and so add the same records twice. Here it sees
/// only the loaded version. Each draft has a snapshot, because that is all that a REST catalog compares.
public final class TableDraft {
    private final TableVersion base;
    private final Table table = new BaseTable(new Operations(), "draft", _ -> { });
    private TableMetadata metadata;

    public TableDraft(TableVersion base) {
        this.base = base;
        this.metadata = base.metadata();
    }

    /// @throws TableStop if the table's partitions or order need a column that is not among them
    public TableDraft with(TableColumns columns) {
        Schema schema = columns.schema();
        if (!schema.sameSchema(metadata.schema())) {
            TableLayout.expectKeptBy(schema, metadata);
            int lastId = Math.max(metadata.lastColumnId(), schema.highestFieldId());
            metadata = TableMetadata.buildFrom(metadata).setCurrentSchema(schema, lastId).build();
        }
        return with(columns.properties());
    }

    /// Partitions the files that are written from now on.
    public TableDraft partitionedByDayOf(String column) {
        if (TableLayout.dayColumn(metadata) instanceof NestedField now && now.name().equals(column)) return this;
        UpdatePartitionSpec update = table.updateSpec();
        metadata.spec().fields().forEach(each -> update.removeField(each.name()));
        // No column may have the partition field's name, and Iceberg's choice, such as `order_day`, is a likely one.
        update.addField("_day_of_" + column, Expressions.day(column)).commit();
        return this;
    }

    /// Leaves an order alone that the table's owner has chosen.
    public TableDraft sortedByKey() {
        if (metadata.sortOrder().isUnsorted()) table.replaceSortOrder().asc(RecordColumns.KEY).commit();
        return this;
    }

    /// The table as it is drafted so far.
    public TableMetadata drafted() {
        return metadata;
    }

    public TableDraft with(Map<String, String> properties) {
        metadata = TableMetadata.buildFrom(metadata).setProperties(properties).build();
        return this;
    }

    public TableDraft with(TableProgress progress) {
        return with(progress.properties())
                .with(Map.of(TableRecord.CHANGED_MS, Long.toString(System.currentTimeMillis())));
    }

    /// Expires the earlier snapshots, except those that tags and branches keep.
    public TableDraft withoutSnapshotsBefore(long timeMs) {
        table.expireSnapshots().expireOlderThan(timeMs).cleanupLevel(ExpireSnapshots.CleanupLevel.NONE).commit();
        return this;
    }

    /// Ends the draft with a snapshot that changes no row.
    public TableDraft unchanged() {
        return changing(new FileChange());
    }

    /// Ends the draft with a snapshot that has other rows.
    public TableDraft changing(FileChange change) {
        if (change.onlyAppends()) {
            AppendFiles append = table.newAppend();
            change.addedData().forEach(append::appendFile);
            return endedBy(append, change);
        }
        RowDelta delta = table.newRowDelta().validateFromSnapshot(snapshotId());
        change.removedData().forEach(delta::removeRows);
        removedDeletes(change).forEach(delta::removeDeletes);
        change.addedData().forEach(delta::addRows);
        change.addedDeletes().forEach(delta::addDeletes);
        return endedBy(delta, change);
    }

    /// Ends the draft with a snapshot that has the same rows in other files.
    public TableDraft replacing(FileChange change) {
        assert change.addedDeletes().isEmpty();
        RewriteFiles rewrite = table.newRewrite().validateFromSnapshot(snapshotId());
        change.removedData().forEach(rewrite::deleteFile);
        removedDeletes(change).forEach(rewrite::deleteFile);
        change.addedData().forEach(rewrite::addFile);
        return endedBy(rewrite, change);
    }

    private Stream<DeleteFile> removedDeletes(FileChange change) {
        return Stream.concat(change.removedDeletes().stream(), base.contents().dangling().stream());
    }

    private TableDraft endedBy(SnapshotUpdate<?> update, FileChange change) {
        update.commit();
        long rows = base.rows() < 0 ? -1 : base.rows() + change.rows();
        return with(LastCommit.describing(metadata, rows).properties())
                .with(Map.of(TableRecord.FORMAT, TableRecord.OWN_FORMAT));
    }

    /// Whether a later version of the table has this draft's snapshot.
    public boolean hasLandedIn(TableVersion later) {
        return later != null && later.metadata().snapshot(snapshotId()) != null;
    }

    private long snapshotId() {
        return metadata.currentSnapshot().snapshotId();
    }

    TableMetadata metadata() {
        assert base.metadata().snapshot(snapshotId()) == null : "a draft needs a new snapshot";
        return metadata;
    }

    private final class Operations implements TableOperations {
        @Override
        public TableMetadata current() {
            return metadata;
        }

        @Override
        public TableMetadata refresh() {
            return metadata;
        }

        @Override
        public void commit(TableMetadata earlier, TableMetadata later) {
            assert earlier == metadata;
            metadata = later;
        }

        @Override
        public FileIO io() {
            return base.files();
        }

        @Override
        public String metadataFileLocation(String name) {
            return base.files().metadataLocation(name);
        }

        @Override
        public LocationProvider locationProvider() {
            return LocationProviders.locationsFor(metadata.location(), Map.of());
        }
    }
}
