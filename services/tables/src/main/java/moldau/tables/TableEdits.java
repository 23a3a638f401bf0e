package moldau.tables;

import java.io.IOException;
import java.sql.SQLException;
import java.util.HashSet;
import java.util.Objects;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import moldau.base.objectstore.StoreFault;
import moldau.records.subject.SchemaLookup;
import moldau.tables.columns.RecordColumns;
import moldau.tables.columns.TableColumns;
import moldau.tables.parquet.DeleteFiles;
import moldau.tables.parquet.FileRewriter;
import moldau.tables.parquet.RepairedRows;
import moldau.tables.parquet.RoundDatabase;
import moldau.tables.parquet.RoundFiles;
import moldau.tables.parquet.WorkFolder;
import moldau.tables.place.TableDraft;
import moldau.tables.place.TablePlace;
import moldau.tables.place.TableVersion;
import moldau.tables.round.FileChange;
import moldau.tables.round.StoredFile;
import moldau.tables.round.TableRecord;
import moldau.tables.round.TableStop;
import moldau.tables.rows.RecordFormat;
import moldau.tables.rows.RecordRows;
import moldau.tables.rows.RowFile;
import moldau.tables.rows.TableChange;
import moldau.tables.source.SourceTable;

/// Changes a table's rows beside its writer. Each file takes a commit of its own, so that neither waits long for the
/// other.
public final class TableEdits {
    /// After so many lost races in a row, the writer is evidently too quick.
    private static final int OVERTAKEN_MAX = 50;

    private final TablePlace place;
    private final String table;
    private final WorkFolder work;
    private final int databaseMb;
    private final DeleteFiles deletes = new DeleteFiles();
    private int overtaken;
    private boolean hasCommitted;

    /// What has been written for one file.
    ///
    /// @param count of the rows that it concerns
    /// @param change null if the table had to be reshaped first, which only the version that was read can take
    /// @param ending finishes a draft of the version that was read, or of a later one with the same file and columns
    private record Edit(long count, FileChange change, UnaryOperator<TableDraft> ending) {}

    private interface Editor {
        /// Returns null if the file stays.
        Edit edit(TableVersion version, StoredFile file, RoundFiles round) throws IOException, SQLException;
    }

    public TableEdits(TablePlace place, String table, WorkFolder work, int databaseMb) {
        this.place = place;
        this.table = table;
        this.work = work;
        this.databaseMb = databaseMb;
    }

    /// Takes the rows of a key out of the table's files, also those that are deleted already. Returns how many readers
    /// saw, or -1 if no file had the key.
    public long erase(String key) throws IOException, SQLException {
        long rows = editEach((version, file, round) -> {
            var change = new FileChange();
            new FileRewriter(round, version.metadata()).remove(file, FileRewriter.Doomed.withKey(key), change);
            return change.onlyAppends() ? null : new Edit(-change.rows(), change, draft -> draft.changing(change));
        });
        return hasCommitted ? rows : -1;
    }

    /// How many rows have an error now.
    public long rowsWithErrors() throws IOException, SQLException {
        TableVersion version = load();
        long count = 0;
        try (var database = new RoundDatabase(work, databaseMb)) {
            var round = new RoundFiles(database, version.files(), deletes, null);
            for (StoredFile each : version.contents().files()) {
                if (mayHaveErrors(version, each)) count += RepairedRows.errors(round, each, version.metadata());
            }
        }
        return count;
    }

    private static boolean mayHaveErrors(TableVersion version, StoredFile file) {
        return file.mayHaveValues(version.metadata().schema().findField(RecordColumns.ERROR).fieldId());
    }

    /// Reads the records of the rows with errors again. Returns how many of them fit now.
    public long repair(RecordFormat format, SchemaLookup registry) throws IOException, SQLException {
        return editEach((version, file, round) ->
                mayHaveErrors(version, file) ? repair(version, file, round, format, registry) : null);
    }

    private Edit repair(TableVersion version, StoredFile file, RoundFiles round, RecordFormat format,
            SchemaLookup registry) throws IOException, SQLException {
        try (var repaired = new RepairedRows(round, file)) {
            var out = new RowFile(round.database().file("rows.json"));
            var rows = new RecordRows(version.metadata(), format, registry, out);
            TableChange.Reshaping needed;
            try (out) {
                needed = repaired.read(version.metadata(), rows);
            }
            if (needed != null) {
                TableDraft reshaped = new TableChanges(version, round)
                        .reshaped(needed, TableRecord.of(version.metadata().properties()).progress(), () -> false);
                return new Edit(0, null, _ -> reshaped);
            }
            long count = rows.fittingValues();
            if (count == 0) return null;
            FileChange change = repaired.replace(new TableDraft(version).with(rows.columns()).drafted(), out);
            return new Edit(count, change, draft -> draft.with(rows.columns()).with(rows.properties())
                    .with(TableRecord.repairedMore(draft.drafted().properties(), count)).changing(change));
        }
    }

    /// The writer may merge a file meanwhile, so this ends only when one version has no file left to look at.
    private long editEach(Editor editor) throws IOException, SQLException {
        Set<String> done = new HashSet<>();
        long count = 0;
        TableVersion version = load();
        while (nextFile(version, done) instanceof StoredFile file) {
            deletes.keepOnly(version.contents());
            Edit edit;
            try (var database = new RoundDatabase(work, databaseMb)) {
                edit = editor.edit(version, file, new RoundFiles(database, version.files(), deletes, null));
            } catch (StoreFault e) {
                // The writer's sweep deletes the files that it has merged.
                TableVersion later = load();
                if (later.isSameAs(version)) throw e;
                version = later;
                continue;
            }
            if (edit == null) {
                done.add(file.data().location());
                continue;
            }
            if (commit(edit, file, version)) {
                count += edit.count;
                if (edit.change != null) edit.change.addedData().forEach(each -> done.add(each.location()));
            }
            version = load();
        }
        return count;
    }

    private static StoredFile nextFile(TableVersion version, Set<String> done) {
        return version.contents().files().stream().filter(each -> !done.contains(each.data().location())).findFirst()
                .orElse(null);
    }

    /// Returns false if the edit has to be made again. Writing a file may take longer than the writer pauses, so what
    /// was written is offered again for as long as it fits the table.
    private boolean commit(Edit edit, StoredFile file, TableVersion read) throws IOException {
        TableVersion base = read;
        while (true) {
            var commit = new TableCommit(base, edit.ending.apply(new TableDraft(base)));
            commit.send();
            base = load();
            if (commit.confirm(base)) {
                overtaken = 0;
                hasCommitted = true;
                return true;
            }
            if (++overtaken == OVERTAKEN_MAX) throw new IOException("the table's writer has always committed first");
            if (edit.change == null || !isStillValid(file, read, base)) return false;
        }
    }

    /// A sweep may have deleted the new files, as `Round` explains.
    private static boolean isStillValid(StoredFile file, TableVersion read, TableVersion later) {
        Predicate<String> isSame = name -> Objects.equals(read.metadata().properties().get(name),
                later.metadata().properties().get(name));
        return isSame.test(TableRecord.SWEPT_MS) && isSame.test(SourceTable.PROPERTY)
                && TableColumns.of(read.metadata()).properties().equals(TableColumns.of(later.metadata()).properties())
                && read.metadata().schema().sameSchema(later.metadata().schema())
                && later.contents().files().stream().anyMatch(each ->
                        each.data().location().equals(file.data().location()) && each.liveRows() == file.liveRows());
    }

    /// @throws TableStop if a commit would accept what another program has done
    private TableVersion load() throws IOException {
        TableVersion version = place.load(table);
        if (version == null) throw new IOException("the table was deleted");
        for (TableStop each : version.stops(TableRecord.of(version.metadata().properties()), null)) {
            if (each.reason().isForeign()) throw each;
        }
        return version;
    }
}
