package moldau.tables;

import java.io.IOException;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import moldau.client.Received;
import moldau.records.subject.RegistryError;
import moldau.tables.parquet.DataFileWriter;
import moldau.tables.parquet.KeyCopies;
import moldau.tables.parquet.LastRows;
import moldau.tables.parquet.RoundDatabase;
import moldau.tables.place.TableDraft;
import moldau.tables.place.TableVersion;
import moldau.tables.round.TableMode;
import moldau.tables.round.TableProgress;
import moldau.tables.round.TableProgress.Next;
import moldau.tables.round.TableRecord;
import moldau.tables.round.TableStop;
import moldau.tables.round.TopicState;
import moldau.tables.rows.RecordFormat;
import moldau.tables.rows.RecordRows;
import moldau.tables.rows.RowFile;
import moldau.tables.rows.TableColumns;
import org.apache.iceberg.Schema;
import org.apache.iceberg.TableMetadata;

/// The work of a round that adds records: it reads them, writes their files, and drafts the commit.
final class TableRead implements TopicFeed.Taker {
    private static final long READING_MS_MAX = 60_000;
    /// After a smaller round, a full collection would cost more than the round itself.
    private static final long COLLECTED_BYTES_MIN = 16 << 20;

    private final TableVersion version;
    private final TableRecord record;
    private final TopicState topic;
    private final TableWriter.Parts parts;
    private final long beganMs = System.currentTimeMillis();
    private RowFile file;
    private RecordRows rows;
    private TableStop stop;
    private RegistryError unanswered;

    TableRead(TableVersion version, TableRecord record, TopicState topic, TableWriter.Parts parts) {
        this.version = version;
        this.record = record;
        this.topic = topic;
        this.parts = parts;
    }

    /// Returns null if there is nothing to commit.
    ///
    /// @param keys null unless the table has the last row of each key
    TableDraft run(TopicFeed feed, RecordFormat format, RoundDatabase database, KeyCopies keys)
            throws IOException, SQLException {
        TableMetadata table = version.metadata();
        TableProgress before = record.progress();
        var options = new ReadingOptions(format, parts.registry().shownUrl().orElse(""));
        if (record.mode() == TableMode.LATEST) options.expectKeysOf(table.properties());
        var columns = new TableColumns(table.schema(), table.lastColumnId(), table.properties());
        Map<Integer, Next> reached;
        try (var opened = new RowFile(database.file("rows.json"))) {
            file = opened;
            rows = new RecordRows(columns, record.mode(), format, parts.registry(), before.accepted(), file);
            reached = feed.read(before, topic, this);
        }
        String waitingFor = feed.waitingFor();
        feed.close();
        // The JVM would rather grow its heap than collect the consumer's buffers, and DuckDB needs its memory next.
        if (file.bytes() >= COLLECTED_BYTES_MIN) System.gc();
        if (parts.isStopping().getAsBoolean()) return null;
        if (reached.isEmpty() && unanswered != null) throw unanswered;
        if (reached.isEmpty() && stop == null && before.lag(topic) > 0) {
            throw new IOException("no record has arrived" + (waitingFor.isEmpty() ? "" : ": " + waitingFor));
        }
        if (!feed.isStill(topic)) throw new IOException("the topic was created again while it was read");
        boolean fitsNothing = !options.areProvenBy(table.properties()) && fitsNothing();
        TableProgress after = fitsNothing ? before.after(topic, Map.of(), 0, 0, stop)
                : before.after(topic, reached, file.rows(), rows.misfits(), stop);
        if (!after.isNewsAfter(before, topic)) return null;
        TableDraft draft = new TableDraft(version).with(after);
        if (fitsNothing) return draft.unchanged();
        Schema schema = columns.schema();
        draft.withSchema(schema).with(columns.properties());
        if (rows.fittingValues() + rows.misfits() > 0) draft.with(options.properties());
        if (record.mode() == TableMode.APPEND) {
            return draft.changing(List.of(), new DataFileWriter(database, version.files(), schema, null).append(file));
        }
        var last = new LastRows(database, version.files(), schema, keys, rows.unchangedIds());
        last.apply(file, version.dataFiles());
        return draft.with(before.after(topic, reached, file.rows(), rows.misfits() + last.incomplete(), stop))
                .changing(last.removed(), last.added());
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
        if (isAfterHole && !passHole()) return false;
        try {
            rows.add(next);
            return true;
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
    public boolean isFull() {
        return file.bytes() >= parts.settings().roundBytes() || System.currentTimeMillis() - beganMs >= READING_MS_MAX
                || parts.isStopping().getAsBoolean();
    }
}
