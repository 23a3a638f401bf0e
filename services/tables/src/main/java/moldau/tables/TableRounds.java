package moldau.tables;

import java.io.IOException;
import java.sql.SQLException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Consumer;
import moldau.base.objectstore.StoreFault;
import moldau.tables.columns.RecordColumns;
import moldau.tables.parquet.DeleteFiles;
import moldau.tables.parquet.FileRewriter;
import moldau.tables.parquet.KeyIndexes;
import moldau.tables.parquet.RoundDatabase;
import moldau.tables.parquet.RoundFiles;
import moldau.tables.place.TableDraft;
import moldau.tables.place.TableSweep;
import moldau.tables.place.TableVersion;
import moldau.tables.round.LastCommit;
import moldau.tables.round.Round;
import moldau.tables.round.RowExpiry;
import moldau.tables.round.SnapshotExpiry;
import moldau.tables.round.StopRules;
import moldau.tables.round.StoredFile;
import moldau.tables.round.TableContents;
import moldau.tables.round.TableMode;
import moldau.tables.round.TableProgress;
import moldau.tables.round.TableRecord;
import moldau.tables.round.TableStop;
import moldau.tables.round.TableUpkeep;
import moldau.tables.round.TopicState;
import org.apache.iceberg.Schema;
import org.apache.iceberg.TableProperties;

/// Runs the rounds of one table. `Round` gives the order of their steps, and this class does what they name.
final class TableRounds {
    /// Small lists of manifests and of earlier versions keep a load and a commit cheap. A catalog keeps the file of
    /// every version for ever unless it is told otherwise.
    private static final Map<String, String> ICEBERG_PROPERTIES = Map.of(
            TableProperties.FORMAT_VERSION, Integer.toString(StopRules.FORMAT_VERSION),
            TableProperties.MANIFEST_MIN_MERGE_COUNT, "16", TableProperties.METADATA_PREVIOUS_VERSIONS_MAX, "10",
            TableProperties.METADATA_DELETE_AFTER_COMMIT_ENABLED, "true");
    private static final int SHRINKING_FACTOR = 4;
    private static final int GROWTH_PARTS = 8;

    private final TableTarget target;
    private final TableWriter.Parts parts;
    private final Consumer<String> notes;
    private final LogWitnesses witnesses;
    private final DeleteFiles deletes = new DeleteFiles();
    /// Null unless the table has the last row of each key.
    private KeyIndexes keys;
    private long rowsMax = Long.MAX_VALUE;
    /// The latest that was loaded; null before that.
    private TableVersion version;
    private TopicState topic;
    private Round.Task task = Round.Task.NONE;
    /// What this round commits in place of a read, because a log has lost records; null if none has.
    private TableProgress rewound;
    /// Whether a round since our last sweep has written files that no snapshot may name.
    private boolean hasLeftovers;
    /// A merge that keeps failing must not keep the sweeps from freeing space.
    private boolean hasMergeFailed;

    /// @param notes takes what a person should hear before a long wait
    TableRounds(TableTarget target, TableWriter.Parts parts, Consumer<String> notes) {
        this.target = target;
        this.parts = parts;
        this.notes = notes;
        this.witnesses = new LogWitnesses(parts.cluster().admin());
    }

    /// Runs one round, and returns how it has ended.
    ///
    /// @throws TableStop if the table cannot go on
    Round run(boolean mayRead, boolean mayTidy) throws IOException, SQLException {
        task = Round.Task.NONE;
        TableVersion earlier = version;
        Round round = null;
        try {
            round = steps(mayRead, mayTidy);
        } catch (StoreFault e) {
            // Another writer's sweep deletes the files of the rounds that it has overtaken, also while they are in use.
            if (version == earlier || !isOvertaken()) throw e;
            round = new Round(Round.Step.OVERTAKEN, task);
        } finally {
            if (task.rewritesFiles()) hasMergeFailed = round == null;
            if (round != null && round.step() == Round.Step.LANDED) hasLeftovers &= task != Round.Task.SWEEP;
            else hasLeftovers |= task != Round.Task.NONE && (round == null || round.step() == Round.Step.OVERTAKEN);
        }
        return round;
    }

    private boolean isOvertaken() {
        TableVersion later = parts.place().load(target.table());
        return later != null && !later.isSameAs(version);
    }

    private Round steps(boolean mayRead, boolean mayTidy) throws IOException, SQLException {
        Round round = Round.BEGINNING;
        TableSweep sweep = null;
        TableCommit commit = null;
        try (TopicFeed feed = parts.cluster().feed(target.topic())) {
            while (!round.isOver()) {
                round = switch (round.step()) {
                    case LOAD -> round.loaded(task = load(feed, mayRead, mayTidy));
                    case LIST -> {
                        sweep = new TableSweep(version);
                        yield round.listed();
                    }
                    case WRITE -> {
                        TableDraft draft = write(feed);
                        commit = draft == null ? null : new TableCommit(version, draft);
                        yield round.written(draft != null);
                    }
                    case COMMIT -> {
                        commit.send();
                        yield round.commitSent();
                    }
                    case CONFIRM -> {
                        TableVersion later = parts.place().load(target.table());
                        if (later != null) version = later;
                        yield round.confirmed(commit.confirm(later));
                    }
                    case DELETE -> {
                        sweep.deleteUnnamedBy(version);
                        yield round.deleted();
                    }
                    case LANDED, OVERTAKEN, IDLE -> throw new AssertionError(round);
                };
            }
        }
        return round;
    }

    /// What the latest round has done or tried.
    Round.Task task() {
        return task;
    }

    /// The topic as the latest read has found it; null before the first.
    TopicState topic() {
        return topic;
    }

    /// Returns null if the table has not been loaded, or is not this topic's.
    TableReport report() {
        try {
            return version == null ? null : TableReport.of(target.table(), version, record(), topic);
        } catch (TableStop _) {
            return null;
        }
    }

    private TableRecord record() {
        return TableRecord.of(version.metadata().properties()).expect(target.topic(), target.mode());
    }

    private Round.Task load(TopicFeed feed, boolean mayRead, boolean mayTidy) {
        version = Objects.requireNonNullElseGet(parts.place().load(target.table()), () -> create(feed));
        TableRecord record = record();
        if (mayRead) topic = feed.look(record.progress(), record.mode(), witnesses);
        List<TableStop> stops = version.stops(record, mayRead ? topic : null);
        // A commit would accept another program's change, so that stop comes first.
        rewound = !mayRead || stops.stream().anyMatch(each -> each.reason().isForeign()) ? null : stops.stream()
                .filter(each -> each.reason() == TableStop.Cause.TRUNCATED_LOG && each != record.progress().stop())
                .findFirst().map(each -> record.progress().rewound(topic, each)).orElse(null);
        if (rewound != null) return Round.Task.READ;
        for (TableStop each : stops) if (!each.reason().mayPass()) throw each;
        return mayRead ? Round.Task.READ : mayTidy ? dueUpkeep(record) : Round.Task.NONE;
    }

    private Round.Task dueUpkeep(TableRecord record) {
        SnapshotExpiry snapshots = snapshotExpiry();
        boolean isSweepDue = snapshots.maySweep(record, System.currentTimeMillis())
                && (hasLeftovers || snapshots.hasFilesToExpire(record));
        if (isSweepDue && hasMergeFailed) return Round.Task.SWEEP;
        if (rowExpiry().isDue()) return Round.Task.EXPIRE;
        if (!toMerge().isEmpty()) return Round.Task.MERGE;
        return isSweepDue ? Round.Task.SWEEP : Round.Task.NONE;
    }

    private SnapshotExpiry snapshotExpiry() {
        return SnapshotExpiry.of(version.metadata(), parts.settings().keepMs());
    }

    private RowExpiry rowExpiry() {
        return RowExpiry.of(version.metadata(), version.contents().files(), System.currentTimeMillis());
    }

    private List<StoredFile> toMerge() {
        return TableUpkeep.toMerge(version.contents().files(), version.metadata(), System.currentTimeMillis());
    }

    private TableVersion create(TopicFeed feed) {
        TableMode mode = Objects.requireNonNullElse(target.mode(), TableMode.APPEND);
        TopicState state = feed.look(null, mode, witnesses);
        Schema schema = RecordColumns.of(mode);
        var properties = new HashMap<>(ICEBERG_PROPERTIES);
        properties.putAll(new TableRecord(target.topic(), mode, TableProgress.atBeginningOf(state),
                LastCommit.beforeFirst(schema), state.seenMs(), state.seenMs()).properties());
        parts.place().create(target.table(), schema, properties);
        TableVersion created = parts.place().load(target.table());
        if (created == null) throw new IllegalStateException("the table was created, but cannot be found");
        return created;
    }

    /// Returns null if there is nothing to commit.
    private TableDraft write(TopicFeed feed) throws IOException, SQLException {
        TableRecord record = record();
        if (rewound != null) return new TableDraft(version).with(rewound).unchanged();
        if (task == Round.Task.SWEEP) {
            long nowMs = System.currentTimeMillis();
            return new TableDraft(version).with(Map.of(TableRecord.SWEPT_MS, Long.toString(nowMs)))
                    .withoutSnapshotsBefore(snapshotExpiry().expiryMs(nowMs)).unchanged();
        }
        if (record.mode() == TableMode.APPEND) keys = null;
        else if (keys == null) keys = new KeyIndexes(parts.work(), target.table());
        if (TableContents.mayHaveDeletes(version.metadata())) deletes.keepOnly(version.contents());
        try (var database = new RoundDatabase(parts.work(), parts.settings().databaseMb())) {
            var round = new RoundFiles(database, version.files(), deletes, keys);
            return switch (task) {
                case READ -> read(feed, round);
                case EXPIRE -> new TableChanges(version, round).expired(rowExpiry());
                case MERGE -> new TableDraft(version)
                        .replacing(new FileRewriter(round, version.metadata()).merge(toMerge()));
                case NONE, SWEEP -> throw new AssertionError(task);
            };
        }
    }

    /// A round that does not fit the memory commits nothing, and the next one is smaller. Later ones grow again slowly.
    private TableDraft read(TopicFeed feed, RoundFiles round) throws IOException, SQLException {
        var read = new TableRead(version, topic, target, new TableRead.Surroundings(parts.registry(),
                parts.registry().shownUrl().orElse(""), parts.settings(), rowsMax, parts.isStopping(), notes));
        try {
            TableDraft draft = read.run(feed, round);
            if (read.rows() == rowsMax) rowsMax += Math.ceilDiv(rowsMax, GROWTH_PARTS);
            return draft;
        } catch (SQLException | OutOfMemoryError e) {
            if (!RoundDatabase.isOutOfMemory(e) || read.rows() <= 1) throw e;
            rowsMax = Math.ceilDiv(read.rows(), SHRINKING_FACTOR);
            hasLeftovers = true;
            return null;
        }
    }
}
