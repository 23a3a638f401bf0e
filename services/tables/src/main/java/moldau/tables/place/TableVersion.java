package moldau.tables.place;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import moldau.tables.columns.RecordColumns;
import moldau.tables.round.DeletedKeys;
import moldau.tables.round.StopRules;
import moldau.tables.round.TableContents;
import moldau.tables.round.TableRecord;
import moldau.tables.round.TableStop;
import moldau.tables.round.TopicState;
import org.apache.iceberg.DataFile;
import org.apache.iceberg.DeleteFile;
import org.apache.iceberg.ManifestContent;
import org.apache.iceberg.ManifestFile;
import org.apache.iceberg.ManifestFiles;
import org.apache.iceberg.Snapshot;
import org.apache.iceberg.TableMetadata;
import org.apache.iceberg.io.CloseableIterable;
import org.apache.iceberg.types.Types;

/// One version of a table, as a round has loaded it.
public abstract class TableVersion {
    private final TableMetadata metadata;
    private final TableFiles files;
    private TableContents contents;

    TableVersion(TableMetadata metadata, TableFolder folder) {
        this.metadata = metadata;
        this.files = new TableFiles(folder, metadata.uuid());
    }

    /// Makes the draft the next version, unless this one is no longer current. Whether it returns or throws, only the
    /// table can tell if that has happened.
    public abstract void commit(TableDraft draft);

    /// Whether a file that no snapshot names belongs to the place's own bookkeeping, and is no longer needed.
    boolean isObsolete(String key) {
        return false;
    }

    public boolean isSameAs(TableVersion other) {
        return metadata.metadataFileLocation().equals(other.metadata.metadataFileLocation());
    }

    public TableMetadata metadata() {
        return metadata;
    }

    public TableFiles files() {
        return files;
    }

    /// The files of the current snapshot. Of their statistics they keep those that the upkeep needs.
    public TableContents contents() {
        if (contents != null) return contents;
        Set<Integer> ids = Stream.of(RecordColumns.TIMESTAMP, RecordColumns.ERROR, RecordColumns.REST)
                .map(metadata.schema()::findField).filter(Objects::nonNull).map(Types.NestedField::fieldId)
                .collect(Collectors.toSet());
        var data = new ArrayList<DataFile>();
        var deletes = new ArrayList<DeleteFile>();
        Snapshot current = metadata.currentSnapshot();
        for (ManifestFile each : current == null ? List.<ManifestFile>of() : current.allManifests(files)) {
            if (each.content() == ManifestContent.DATA) {
                readAll(ManifestFiles.read(each, files, metadata.specsById()),
                        file -> data.add(file.copyWithStats(ids)));
            } else {
                readAll(ManifestFiles.readDeleteManifest(each, files, metadata.specsById()),
                        file -> deletes.add(file.copy()));
            }
        }
        contents = TableContents.of(data, deletes);
        return contents;
    }

    /// The rows that a reader sees; -1 if that is unknown.
    public long rows() {
        return TableContents.rows(metadata, this::contents);
    }

    /// @param topic null to look only at the table
    public List<TableStop> stops(TableRecord record, TopicState topic) {
        return StopRules.of(metadata, record, this::contents, topic);
    }

    /// The keys of all files that any snapshot needs, or the table's properties name.
    Set<String> namedKeys() {
        var locations = new HashSet<String>();
        for (DeletedKeys each : DeletedKeys.of(metadata.properties())) locations.add(each.location());
        for (Snapshot snapshot : metadata.snapshots()) {
            locations.add(snapshot.manifestListLocation());
            for (ManifestFile each : snapshot.allManifests(files)) {
                if (!locations.add(each.path())) continue;
                readAll(each.content() == ManifestContent.DATA ? ManifestFiles.read(each, files, metadata.specsById())
                        : ManifestFiles.readDeleteManifest(each, files, metadata.specsById()),
                        file -> locations.add(file.location()));
            }
        }
        return locations.stream().map(files.folder()::key).filter(Objects::nonNull).collect(Collectors.toSet());
    }

    private static <F> void readAll(CloseableIterable<? extends F> manifest, java.util.function.Consumer<F> taker) {
        try (manifest) {
            manifest.forEach(taker);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
