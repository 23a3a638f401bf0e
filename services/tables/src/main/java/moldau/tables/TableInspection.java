package moldau.tables;

import java.util.List;
import moldau.tables.place.TableDraft;
import moldau.tables.place.TablePlace;
import moldau.tables.place.TableVersion;
import moldau.tables.round.RowExpiry;
import moldau.tables.round.SnapshotExpiry;
import moldau.tables.round.TableRecord;
import moldau.tables.round.TableStop;
import moldau.tables.round.TopicState;

/// Looks at a table and its topic from outside its writer, and commits what a person has decided.
public final class TableInspection {
    private final TableVersion version;
    private final TablePlace place;
    private final String table;
    private final TableRecord record;

    private TableInspection(TablePlace place, String table, TableVersion version) {
        this.place = place;
        this.table = table;
        this.version = version;
        this.record = TableRecord.of(version.metadata().properties());
    }

    /// Returns null if there is no such table.
    ///
    /// @throws TableStop if it is not one of ours
    public static TableInspection of(TablePlace place, String table) {
        TableVersion version = place.load(table);
        return version == null ? null : new TableInspection(place, table, version);
    }

    public TableRecord record() {
        return record;
    }

    public TopicState lookAtTopic(TableCluster cluster) {
        try (TopicFeed feed = cluster.feed(record.topic())) {
            return feed.look(record.progress(), record.mode(), new LogWitnesses(cluster.admin()));
        }
    }

    /// @param topic null if it could not be asked
    public TableReport report(TopicState topic) {
        return TableReport.of(table, version, record, topic);
    }

    /// @param topic as for [#report]
    public List<TableStop> stops(TopicState topic) {
        return version.stops(record, topic);
    }

    /// How long the table keeps its rows; [RowExpiry#NEVER] for ever.
    public long keepRowsMs() {
        return RowExpiry.keepMs(version.metadata());
    }

    /// As a writer without the option for that would decide.
    public SnapshotExpiry snapshotExpiry() {
        return SnapshotExpiry.of(version.metadata(), -1);
    }

    /// Commits that one of the [#stops] is accepted. Returns false if another commit was first.
    ///
    /// @param answer to a stop that asks a question, and otherwise null
    public boolean resume(TopicState topic, TableStop stop, String answer) {
        return commit(new TableDraft(version).with(record.progress().resumed(topic, stop, answer)));
    }

    /// Returns false if another commit was first.
    ///
    /// @throws TableStop if a commit would accept what another program has done
    public boolean keepRowsFor(long ms) {
        for (TableStop each : stops(null)) if (each.reason().isForeign()) throw each;
        return commit(new TableDraft(version).with(RowExpiry.properties(ms)));
    }

    private boolean commit(TableDraft draft) {
        var commit = new TableCommit(version, draft.unchanged());
        commit.send();
        return commit.confirm(place.load(table));
    }
}
