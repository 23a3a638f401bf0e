package moldau.tables;

import java.io.IOException;
import java.sql.SQLException;
import java.util.Map;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import moldau.client.Received;
import moldau.records.subject.RegistryError;
import moldau.records.subject.SchemaLookup;
import moldau.tables.parquet.DataFileWriter;
import moldau.tables.parquet.DeletedKeyFiles;
import moldau.tables.parquet.LastRows;
import moldau.tables.parquet.RoundFiles;
import moldau.tables.place.TableDraft;
import moldau.tables.place.TableVersion;
import moldau.tables.round.FileChange;
import moldau.tables.round.TableLayout;
import moldau.tables.round.TableMode;
import moldau.tables.round.TableProgress;
import moldau.tables.round.TableProgress.Next;
import moldau.tables.round.TableRecord;
import moldau.tables.round.TableStop;
import moldau.tables.round.TableUpkeep;
import moldau.tables.round.TopicState;
import moldau.tables.rows.RecordRows;
import moldau.tables.rows.RowFile;
import moldau.tables.rows.TableChange;
import org.apache.iceberg.TableMetadata;

/// The work of a round that adds records: it reads them, writes their files, and drafts the commit.
///
/// A record that changes the rows which the table already has gets a round of its own.
final class TableRead implements RecordFeed.Taker {
    private static final long READING_MS_MAX = 60_000;
    /// After a smaller round, a full collection would cost more than the round itself.
    private static final long COLLECTED_BYTES_MIN = 16 << 20;

    private final TableVersion version;
    private final TableRecord record;
    private final TopicState topic;
    private final TableTarget target;
    private final Surroundings around;
    private final long beganMs = System.currentTimeMillis();
    private RowFile file;
    private RecordRows rows;
    private TableChange change;
    private TableStop stop;
    private RegistryError unanswered;

    /// @param rowsMax of this round
    /// @param notes takes what a person should hear before a long wait
    record Surroundings(SchemaLookup registry, String registryUrl, WriterSettings settings, long rowsMax,
            BooleanSupplier isStopping, Consumer<String> notes) {}

    TableRead(TableVersion version, TopicState topic, TableTarget target, Surroundings around) {
        this.version = version;
        this.record = TableRecord.of(version.metadata().properties());
        this.topic = topic;
        this.target = target;
        this.around = around;
    }

    /// How many rows the round has taken.
    long rows() {
        return file == null ? 0 : file.rows();
    }

    /// Returns null if there is nothing to commit.
    TableDraft run(RecordFeed feed, RoundFiles round) throws IOException, SQLException {
        TableMetadata table = version.metadata();
        TableProgress before = record.progress();
        var options = new ReadingOptions(target.format(), around.registryUrl);
        if (record.mode() == TableMode.LATEST) options.expectKeysOf(table.properties(), before.stop());
        Map<Integer, Next> reached;
        try (var opened = new RowFile(round.database().file("rows.json"))) {
            file = opened;
            rows = new RecordRows(table, target.format(), around.registry, file);
            reached = feed.read(before, topic, this);
        }
        // The JVM would rather grow its heap than collect the consumer's buffers, and DuckDB needs its memory next.
        if (file.bytes() >= COLLECTED_BYTES_MIN) System.gc();
        if (around.isStopping.getAsBoolean()) return null;
        if (reached.isEmpty() && unanswered != null) throw unanswered;
        if (reached.isEmpty() && stop == null && change == null && before.readable(topic) > 0) {
            throw new IOException("no record has arrived"
                    + (feed.waitingFor().isEmpty() ? "" : ": " + feed.waitingFor()));
        }
        if (change != null) return changed(reached, round);
        boolean fitsNothing = !options.areProvenBy(table.properties()) && fitsNothing();
        TableProgress after = fitsNothing ? before.after(topic, Map.of(), 0, 0, stop)
                : before.after(topic, reached, file.rows(), rows.misfits(), stop);
        if (!after.isNewsAfter(before, topic)) return null;
        TableDraft draft = new TableDraft(version).with(after);
        if (fitsNothing) return draft.unchanged();
        draft.with(rows.columns()).with(rows.properties());
        if (rows.fittingValues() + rows.misfits() > 0) draft.with(options.properties());
        partition(draft);
        return record.mode() == TableMode.LATEST ? withLastRows(draft, after, round)
                : draft.changing(new FileChange().addAll(new DataFileWriter(round, draft.drafted()).append(file)));
    }

    private TableDraft changed(Map<Integer, Next> reached, RoundFiles round) throws IOException, SQLException {
        var changes = new TableChanges(version, round);
        TableProgress before = record.progress();
        return switch (change) {
            case TableChange.Truncation(var mark, var source) -> changes.truncated(mark, source,
                    before.after(topic, reached, 1, 0, null), topic.partitions().size() == 1);
            case TableChange.Reshaping reshaping -> {
                if (reshaping.changesRows() && version.rows() != 0) {
                    around.notes.accept("writing all rows again for " + reshaping.columnNames());
                }
                yield changes.reshaped(reshaping, before.after(topic, reached, 0, 0, null), around.isStopping);
            }
        };
    }

    /// A column of the values may come only with a later record.
    private void partition(TableDraft draft) {
        String column = target.dayColumn();
        if (column == null || TableLayout.isByDayOf(column, version.metadata())) return;
        if (TableLayout.hasDays(rows.columns().find(column))) draft.partitionedByDayOf(column);
        else if (rows.fittingValues() > 0) {
            throw new TableStop(TableStop.Cause.NO_DAYS,
                    "the table has no column " + column + " that is a date or a timestamp");
        }
    }

    private TableDraft withLastRows(TableDraft draft, TableProgress after, RoundFiles round)
            throws IOException, SQLException {
        TableMetadata table = version.metadata();
        var deleted = new DeletedKeyFiles(round, table.properties(), record.progress().completeMs(),
                topic.partitions().size() > 1);
        var last = new LastRows(round, draft.sortedByKey().drafted(), deleted, around.settings.rewrittenBytes());
        FileChange files = last.apply(file, rows.unchangedIds(), version.contents().files());
        return draft.with(after.withErrors(last.incomplete())).with(deleted.properties())
                .with(TableUpkeep.nextDayMark(table, System.currentTimeMillis())).changing(files);
    }

    /// With a wrong registry or schema, a table would otherwise pass over the whole topic and keep only errors.
    private boolean fitsNothing() {
        if (rows.misfits() == 0 || rows.fittingValues() > 0) return false;
        var nothing = new TableStop(TableStop.Cause.NOTHING_FITS, "no record fits so far: " + rows.firstError());
        if (record.progress().accepted().contains(nothing.signature())) return false;
        stop = nothing;
        return true;
    }

    @Override
    public boolean take(Received next, boolean isAfterHole) throws IOException {
        if (change != null || file.rows() >= around.rowsMax || isAfterHole && !passHole()) return false;
        try {
            TableChange asked = rows.add(next);
            if (file.rows() == 0) change = asked;
            return asked == null || change instanceof TableChange.Truncation;
        } catch (TableStop e) {
            stop = e;
        } catch (RegistryError e) {
            unanswered = e;
        }
        return false;
    }

    /// Only a hole can hide a tombstone, and only a table with rows can miss one.
    @Override
    public boolean passHole() {
        TableProgress progress = record.progress();
        if (record.last().rows() == 0 || !progress.isOverdue(topic, System.currentTimeMillis())) return true;
        stop = new TableStop(TableStop.Cause.MISSED_TOMBSTONES, "the table has been behind for longer than the topic's"
                + " delete.retention.ms of " + topic.tombstoneMs() + ", so compaction may have removed tombstones");
        return false;
    }

    @Override
    public boolean needsOrder(Received first) {
        return record.mode() == TableMode.LATEST && rows.isCopyWith(first);
    }

    @Override
    public long lsnOf(Received next) {
        return rows.lsnOf(next);
    }

    @Override
    public boolean isFull() {
        return change != null || file.bytes() >= around.settings.roundBytes()
                || System.currentTimeMillis() - beganMs >= READING_MS_MAX || around.isStopping.getAsBoolean();
    }
}
