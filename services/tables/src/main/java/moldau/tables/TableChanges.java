package moldau.tables;

import java.io.IOException;
import java.sql.SQLException;
import java.util.List;
import java.util.function.BooleanSupplier;
import moldau.tables.columns.RecordColumns;
import moldau.tables.columns.TableColumns;
import moldau.tables.parquet.FileRewriter;
import moldau.tables.parquet.FileRewriter.Doomed;
import moldau.tables.parquet.ReshapedFiles;
import moldau.tables.parquet.RoundFiles;
import moldau.tables.place.TableDraft;
import moldau.tables.place.TableVersion;
import moldau.tables.round.FileChange;
import moldau.tables.round.RowExpiry;
import moldau.tables.round.StoredFile;
import moldau.tables.round.TableProgress;
import moldau.tables.rows.TableChange.Reshaping;
import moldau.tables.source.ChangeMark;
import moldau.tables.source.SourceTable;
import org.apache.iceberg.types.Types.NestedField;

/// Drafts the commits that change the rows which a table already has.
record TableChanges(TableVersion version, RoundFiles round) {
    /// Returns null if the process is to end first.
    TableDraft reshaped(Reshaping reshaping, TableProgress progress, BooleanSupplier isStopping)
            throws SQLException, IOException {
        TableDraft draft = new TableDraft(version).with(reshaping.columns().renumbered(reshaping.retyped()))
                .with(reshaping.source().properties());
        List<StoredFile> changed = changedBy(reshaping);
        if (changed.isEmpty()) return draft.with(progress).unchanged();
        var files = new ReshapedFiles(TableColumns.of(version.metadata()), reshaping);
        FileChange change = files.rewrite(round, changed, draft.drafted(), isStopping);
        return change == null ? null : draft.with(progress.withErrors(files.errors())).changing(change);
    }

    /// A column that is only dropped or renamed changes no cell, but a row's rest may have a part of it.
    private List<StoredFile> changedBy(Reshaping reshaping) {
        if (reshaping.changesRows()) return version.contents().files();
        NestedField rest = version.metadata().schema().findField(RecordColumns.REST);
        return rest == null || reshaping.moves().gone().isEmpty() ? List.of()
                : version.contents().files().stream().filter(each -> each.mayHaveValues(rest.fieldId())).toList();
    }

    /// @param source the table in the database, as the truncation's record has shown it
    /// @param isInOrder whether the topic has one partition, so that all rows were sent before the truncation
    TableDraft truncated(ChangeMark truncation, SourceTable source, TableProgress progress, boolean isInOrder)
            throws SQLException, IOException {
        var change = new FileChange();
        var rewriter = new FileRewriter(round, version.metadata());
        int id = version.metadata().schema().findField(RecordColumns.TIMESTAMP).fieldId();
        for (StoredFile each : version.contents().files()) {
            if (isInOrder || each.latestMs(id) < truncation.sentMs()) change.remove(each);
            else rewriter.remove(each, Doomed.sentBefore(truncation, version.metadata()), change);
        }
        return new TableDraft(version).with(progress).with(source.truncatedAt(truncation).properties())
                .changing(change);
    }

    TableDraft expired(RowExpiry expiry) throws SQLException, IOException {
        var change = new FileChange();
        expiry.whole().forEach(change::remove);
        var rewriter = new FileRewriter(round, version.metadata());
        if (expiry.mixed() != null) rewriter.rewrite(expiry.mixed(), Doomed.before(expiry.beforeMs()), change);
        return new TableDraft(version).changing(change);
    }
}
