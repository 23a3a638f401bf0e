package moldau.tables.parquet;

import static moldau.tables.parquet.RoundDatabase.name;
import static moldau.tables.parquet.RoundDatabase.rowsOf;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.StringJoiner;
import java.util.stream.Gatherers;
import moldau.tables.columns.RecordColumns;
import moldau.tables.parquet.ReplacedRows.InFile;
import moldau.tables.round.FileChange;
import moldau.tables.round.StoredFile;
import moldau.tables.rows.RowFile;
import org.apache.iceberg.DataFile;
import org.apache.iceberg.TableMetadata;
import org.roaringbitmap.RoaringBitmap;

/// Applies a round's records to a table that has the last row of each key. In one partition the later offset wins, and
/// between partitions the later timestamp.
///
/// A replaced row is named in a position delete file, so that a commit costs what has changed. Small files are written
/// again instead, which spares their readers the delete files.
public final class LastRows {
    private static final String KEY = RecordColumns.KEY;
    private static final String NUMBER = name(RowFile.NUMBER);
    private static final String DELETES = name(RowFile.DELETES);
    /// Each file of a query takes memory, and a table with partitions can have a small one for each of many days.
    private static final int FILES_AT_ONCE = 16;

    private final RoundFiles round;
    private final RoundDatabase database;
    private final TableMetadata table;
    private final DataFileWriter writer;
    private final DeletedKeyFiles deletedKeys;
    private final long rewrittenBytesMax;
    private final FileChange change = new FileChange();
    private long incomplete;

    /// @param table with the columns of the new rows
    /// @param rewrittenBytesMax of all the files that the round writes again
    public LastRows(RoundFiles round, TableMetadata table, DeletedKeyFiles deletedKeys, long rewrittenBytesMax) {
        this.round = round;
        this.database = round.database();
        this.table = table;
        this.writer = new DataFileWriter(round, table);
        this.deletedKeys = deletedKeys;
        this.rewrittenBytesMax = rewrittenBytesMax;
    }

    /// How many of the new rows have an error because a placeholder has stayed in them.
    public long incomplete() {
        return incomplete;
    }

    /// @param unchanged the ids of the columns for which some record has Debezium's placeholder
    /// @param stored the files of the table
    public FileChange apply(RowFile rows, Set<Integer> unchanged, List<StoredFile> stored)
            throws SQLException, IOException {
        if (rows.rows() == 0) return change;
        String changes = staged(rows);
        findWinners(changes);
        deletedKeys.dropLate();
        var replaced = new ReplacedRows(round, stored, table.schema(),
                "select " + KeyIndexes.CELLS + ", number, keeps_value from (select *, key as " + KEY + ", part as "
                        + RecordColumns.PARTITION + ", time as " + RecordColumns.TIMESTAMP + " from winners)");
        if (!replaced.late.isEmpty()) {
            database.execute("delete from winners where number in (from " + database.tableOf(replaced.late) + ")");
        }
        deletedKeys.remember();
        var carried = new CarriedValues(database, table.schema(), unchanged);
        if (carried.isNeeded()) collectEarlierValues(carried, changes, replaced.files);
        remove(replaced.files);
        String added = carried.applied("""
                (select changes.* from %s changes left join (select number from winners) winners
                    on changes.%s = winners.number
                    where (winners.number is not null or changes.%s is null) and changes.%s is null)"""
                .formatted(changes, NUMBER, KEY, DELETES));
        change.addAll(writer.write(added));
        if (carried.isNeeded()) {
            incomplete = database.number("select count(%s) from (%s) where %s is not null and %s is null"
                    .formatted(RecordColumns.ERROR, added, KEY, RecordColumns.RAW));
        }
        return change;
    }

    private String staged(RowFile rows) throws SQLException, IOException {
        Path changes = database.newFile();
        database.copy(ColumnSql.read(rows, table.schema(), Map.of(RowFile.NUMBER, "bigint", RowFile.DELETES, "boolean",
                RowFile.UNCHANGED, "int[]")), table.schema(), changes);
        for (Path each : rows.paths()) Files.delete(each);
        return rowsOf(List.of(changes));
    }

    /// Finds the round's last record of each key.
    private void findWinners(String changes) throws SQLException {
        database.execute("""
                create table winners as
                from (select %s as key, %s as part, max(%s) as number, arg_max_null(%s, %3$s) as time,
                          arg_max(%s is not null, %3$s) as deletes, arg_max(%s is not null, %3$s) as keeps_value
                      from %s where %1$s is not null group by all)
                qualify row_number() over (partition by key order by time desc nulls last, number desc) = 1"""
                .formatted(KEY, RecordColumns.PARTITION, NUMBER, RecordColumns.TIMESTAMP, DELETES,
                        name(RowFile.UNCHANGED), changes));
    }

    private void collectEarlierValues(CarriedValues carried, String changes, List<InFile> files)
            throws SQLException, IOException {
        carried.collectChanges(changes);
        for (InFile each : files) {
            if (each.needed().isEmpty()) continue;
            try (var reader = new DataFileReader(round)) {
                carried.collectStored(reader.at(reader.all(each.file().data(), table.schema()), each.needed()));
            }
        }
    }

    private void remove(List<InFile> files) throws SQLException, IOException {
        var rewritten = new ArrayList<InFile>();
        long bytesLeft = rewrittenBytesMax;
        for (InFile each : files.stream().filter(it -> !it.replaced().isEmpty())
                .sorted(Comparator.comparingLong(it -> it.file().data().fileSizeInBytes())).toList()) {
            DataFile data = each.file().data();
            if (rowsLeft(each) == 0) {
                change.remove(each.file());
            } else if (data.fileSizeInBytes() > bytesLeft) {
                round.deletes().add(each.file(), each.replaced(), table.spec(data.specId()), round, change);
            } else {
                bytesLeft -= data.fileSizeInBytes();
                rewritten.add(each);
            }
        }
        for (List<InFile> each : rewritten.stream().gather(Gatherers.windowFixed(FILES_AT_ONCE)).toList()) {
            rewrite(each);
        }
    }

    private void rewrite(List<InFile> files) throws SQLException, IOException {
        var rests = new StringJoiner(" union all ");
        try (var reader = new DataFileReader(round)) {
            for (InFile each : files) {
                change.remove(each.file());
                rests.add(reader.without(reader.all(each.file().data(), table.schema()), gone(each)));
            }
            change.addAll(writer.write(rests.toString()), files.stream().mapToLong(LastRows::rowsLeft).sum());
        }
    }

    private static RoaringBitmap gone(InFile file) {
        return RoaringBitmap.or(file.deleted(), file.replaced());
    }

    private static long rowsLeft(InFile file) {
        return file.file().data().recordCount() - gone(file).getCardinality();
    }
}
