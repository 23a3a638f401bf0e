package moldau.tables.parquet;

import static moldau.tables.parquet.RoundDatabase.literal;
import static moldau.tables.parquet.RoundDatabase.name;
import static moldau.tables.parquet.RoundDatabase.rowsOf;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import moldau.base.os.FileTree;
import moldau.tables.columns.RecordColumns;
import moldau.tables.round.TableLayout;
import moldau.tables.round.TableUpkeep;
import moldau.tables.rows.RowFile;
import org.apache.iceberg.DataFile;
import org.apache.iceberg.DataFiles;
import org.apache.iceberg.FileFormat;
import org.apache.iceberg.Metrics;
import org.apache.iceberg.PartitionData;
import org.apache.iceberg.Schema;
import org.apache.iceberg.SortOrder;
import org.apache.iceberg.TableMetadata;
import org.apache.iceberg.types.Types;
import org.apache.iceberg.types.Types.NestedField;

/// Writes rows into new data files, with the columns, the partitions and the order that a version of a table has.
public final class DataFileWriter {
    private static final String DAY = name("#day");

    private final RoundFiles round;
    private final RoundDatabase database;
    private final TableMetadata table;
    private final Schema schema;

    public DataFileWriter(RoundFiles round, TableMetadata table) {
        this.round = round;
        this.database = round.database();
        this.table = table;
        this.schema = table.schema();
    }

    public List<DataFile> append(RowFile rows) throws SQLException, IOException {
        return rows.rows() == 0 ? List.of() : write(ColumnSql.read(rows, schema, Map.of()));
    }

    /// Uploads the rows of a query that has at least the table's columns, in no file if it has none.
    List<DataFile> write(String query) throws SQLException, IOException {
        NestedField column = TableLayout.dayColumn(table);
        if (column == null) return write(query, null);
        Path staged = database.newFile();
        database.copy("select *, " + dayOf(column) + " as " + DAY + " from (" + query + ")", schema, staged);
        List<String[]> days = database.query("select distinct " + DAY + " from " + rowsOf(List.of(staged)));
        Path byDay = days.size() > 2 ? sortedByDay(staged) : staged;
        var written = new ArrayList<DataFile>();
        for (String[] each : days) {
            var partition = new PartitionData(table.spec().partitionType());
            partition.set(0, each[0] == null ? null : Integer.valueOf(each[0]));
            written.addAll(write("from " + rowsOf(List.of(byDay)) + " where " + DAY
                    + (each[0] == null ? " is null" : " = " + each[0]), partition));
        }
        Files.delete(byDay);
        return written;
    }

    /// DuckDB's division rounds towards zero, and a day before 1970 begins earlier.
    private static String dayOf(NestedField column) {
        String count = ColumnSql.count(column);
        return column.type() instanceof Types.DateType ? count
                : "(%s // %d - (%1$s %% %2$d < 0)::int)".formatted(count, TimeUnit.DAYS.toMicros(1));
    }

    /// Lets the query for one day skip the row groups of the others.
    private Path sortedByDay(Path staged) throws SQLException, IOException {
        Path sorted = database.newFile();
        try {
            database.copy("from " + rowsOf(List.of(staged)) + " order by " + DAY, schema, sorted);
        } catch (SQLException e) {
            if (!RoundDatabase.isOutOfMemory(e)) throw e;
            return staged;
        }
        Files.delete(staged);
        return sorted;
    }

    /// @param partition null if the table has none
    private List<DataFile> write(String query, PartitionData partition) throws SQLException, IOException {
        String rows = "select " + ColumnSql.joined(schema.asStruct(), each -> name(each.name()))
                + " from (" + query + ")";
        if (!TableLayout.isSortedByKey(table)) return upload(copied(rows), partition, false);
        Path sorted;
        try {
            sorted = copied(rows + " order by " + RecordColumns.KEY + " nulls first");
        } catch (SQLException e) {
            // DuckDB sorts thousands of rows at once, however large they are. The order only helps readers.
            if (!RoundDatabase.isOutOfMemory(e)) throw e;
            return upload(copied(rows), partition, false);
        }
        return upload(sorted, partition, true);
    }

    private Path copied(String query) throws SQLException {
        Path folder = database.newFile();
        database.execute("copy (" + query + ") to " + literal(folder) + " (" + database.parquetOptions(schema)
                + ", compression zstd, compression_level 1, file_size_bytes " + TableUpkeep.FILE_BYTES
                + ", field_ids " + ColumnSql.fieldIds(schema) + ")");
        return folder;
    }

    private List<DataFile> upload(Path folder, PartitionData partition, boolean isSorted)
            throws SQLException, IOException {
        var written = new ArrayList<DataFile>();
        try (Stream<Path> all = Files.list(folder)) {
            for (Path each : all.sorted().toList()) {
                Metrics metrics = FileMetrics.of(database, each, schema, isSorted);
                if (metrics.recordCount() == 0) continue;
                written.add(DataFiles.builder(table.spec()).withFormat(FileFormat.PARQUET).withPartition(partition)
                        .withSortOrder(isSorted ? table.sortOrder() : SortOrder.unsorted())
                        .withPath(round.files().upload(each)).withFileSizeInBytes(Files.size(each)).withMetrics(metrics)
                        .build());
                if (round.keys() != null) round.keys().add(database, written.getLast(), rowsOf(List.of(each)));
            }
        }
        FileTree.delete(folder);
        return written;
    }
}
