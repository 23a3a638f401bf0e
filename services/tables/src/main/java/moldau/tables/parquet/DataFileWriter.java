package moldau.tables.parquet;

import static moldau.tables.parquet.RoundDatabase.literal;
import static moldau.tables.parquet.RoundDatabase.name;
import static moldau.tables.parquet.RoundDatabase.rowsOf;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import moldau.base.os.FileTree;
import moldau.tables.place.TableFiles;
import moldau.tables.round.TableUpkeep;
import moldau.tables.rows.RecordColumns;
import moldau.tables.rows.RowFile;
import org.apache.iceberg.DataFile;
import org.apache.iceberg.DataFiles;
import org.apache.iceberg.FileFormat;
import org.apache.iceberg.Metrics;
import org.apache.iceberg.PartitionSpec;
import org.apache.iceberg.Schema;
import org.apache.iceberg.types.Conversions;
import org.apache.iceberg.types.Type;
import org.apache.iceberg.types.Types;
import org.apache.iceberg.types.Types.NestedField;

/// Writes rows into new data files of a table, and reads its earlier ones.
public final class DataFileWriter {
    private static final int BOUNDED_COLUMNS_MAX = 100;

    private final RoundDatabase database;
    private final TableFiles files;
    private final Schema schema;
    private final KeyCopies keys;
    private int downloads;

    /// @param keys null unless the table has the last row of each key
    public DataFileWriter(RoundDatabase database, TableFiles files, Schema schema, KeyCopies keys) {
        this.database = database;
        this.files = files;
        this.schema = schema;
        this.keys = keys;
    }

    public List<DataFile> append(RowFile rows) throws SQLException, IOException {
        return rows.rows() == 0 ? List.of() : write(ColumnSql.read(rows, schema, Map.of()));
    }

    public List<DataFile> merge(List<DataFile> small) throws SQLException, IOException {
        var parts = new ArrayList<String>();
        for (DataFile each : small) parts.add(select(download(each)));
        return write(String.join(" union all ", parts));
    }

    Path download(DataFile file) throws IOException {
        Path copy = database.file("download-" + downloads++ + ".parquet");
        files.download(file, copy);
        return copy;
    }

    /// A query for the rows of a downloaded file, with today's columns.
    String select(Path copy) throws SQLException {
        Set<String> present = database.query("describe from " + rowsOf(List.of(copy))).stream().map(row -> row[0])
                .collect(Collectors.toSet());
        return "select " + ColumnSql.widened(schema, present) + " from " + rowsOf(List.of(copy));
    }

    /// Uploads the query's rows, in no file if it has none.
    List<DataFile> write(String query) throws SQLException, IOException {
        Path folder = database.file("new");
        database.execute("copy (" + query + ") to " + literal(folder) + " (format parquet, compression zstd,"
                + " compression_level 1, write_bloom_filter false, row_group_size_bytes '" + database.rowGroupMb()
                + "MB', file_size_bytes " + TableUpkeep.FILE_BYTES + ", field_ids " + ColumnSql.fieldIds(schema) + ")");
        var written = new ArrayList<DataFile>();
        try (Stream<Path> all = Files.list(folder)) {
            for (Path each : all.sorted().toList()) {
                Metrics metrics = metrics(each);
                if (metrics.recordCount() == 0) continue;
                written.add(DataFiles.builder(PartitionSpec.unpartitioned()).withFormat(FileFormat.PARQUET)
                        .withPath(files.upload(each)).withFileSizeInBytes(Files.size(each)).withMetrics(metrics)
                        .build());
                if (keys != null) keys.add(database, written.getLast(), each);
            }
        }
        FileTree.delete(folder);
        return written;
    }

    /// The table has no partitions, so readers skip files by the bounds of their times and integers. With the count of
    /// `_error`, they find the rows with errors as quickly.
    private Metrics metrics(Path file) throws SQLException {
        List<NestedField> columns = schema.columns().reversed().stream()
                .filter(each -> count(each) != null || each.name().equals(RecordColumns.ERROR))
                .limit(BOUNDED_COLUMNS_MAX).toList();
        String figures = ColumnSql.joined(Types.StructType.of(columns),
                each -> "count(%s), min(%s), max(%2$s)".formatted(name(each.name()), count(each)));
        String[] found = database.query("select count(*), " + figures + " from " + rowsOf(List.of(file))).getFirst();
        long rows = Long.parseLong(found[0]);
        var values = new HashMap<Integer, Long>();
        var nulls = new HashMap<Integer, Long>();
        var lower = new HashMap<Integer, ByteBuffer>();
        var upper = new HashMap<Integer, ByteBuffer>();
        int at = 1;
        for (NestedField each : columns) {
            values.put(each.fieldId(), rows);
            nulls.put(each.fieldId(), rows - Long.parseLong(found[at]));
            if (found[at + 1] != null) {
                lower.put(each.fieldId(), bound(each.type(), found[at + 1]));
                upper.put(each.fieldId(), bound(each.type(), found[at + 2]));
            }
            at += 3;
        }
        return new Metrics(rows, null, values, nulls, null, lower, upper);
    }

    /// The column as the integer that Iceberg stores, or null if it is none.
    private static String count(NestedField column) {
        return switch (column.type().typeId()) {
            case INTEGER, LONG -> name(column.name());
            case DATE -> name(column.name()) + " - date '1970-01-01'";
            case TIMESTAMP -> "epoch_us(" + name(column.name()) + ")";
            default -> null;
        };
    }

    private static ByteBuffer bound(Type type, String number) {
        boolean isShort = type.typeId() == Type.TypeID.INTEGER || type.typeId() == Type.TypeID.DATE;
        return Conversions.toByteBuffer(type, isShort ? (Object) Integer.valueOf(number) : Long.valueOf(number));
    }
}
