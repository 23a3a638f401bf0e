package moldau.sql;

import java.nio.file.Path;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.ToLongFunction;
import java.util.regex.Pattern;

/// Writes a query's result as Parquet, into the database's temporary directory.
final class ParquetResult {
    /// DuckDB's own size of a row group.
    private static final int GROUP_ROWS_MAX = 122_880;
    /// Smaller row groups are a loss if the query takes only a part of each record, which a sample does not show.
    private static final int SAMPLED_GROUP_ROWS_MIN = 16_384;
    /// How many copies of a row group to budget for. A thread holds several forms of it, and cannot spill them.
    private static final int GROUP_COPIES = 8;
    /// What a cell takes, also if it is null.
    private static final int CELL_BYTES = 16;
    /// A table needs blocks of memory for each scalar field, so a result with more is not stored in one.
    private static final int STORED_FIELDS_MAX = 300;
    private static final String DECIMAL = "decimal(38, 0)";
    /// The group is a quoted name, which may have that word too.
    private static final Pattern INTERVAL = Pattern.compile("(\"[^\"]*\")|\\bINTERVAL\\b");

    private final LockedDatabase database;
    private final List<TopicTable> tables;

    ParquetResult(LockedDatabase database, List<TopicTable> tables) {
        this.database = database;
        this.tables = tables;
    }

    static Path file(LockedDatabase database) {
        return database.directory().resolve("result.parquet");
    }

    /// Writes the rows while the query runs. They are stored first if only they can tell how wide their integers must
    /// be, or how many of them fit a row group.
    ///
    /// @param trustsSample whether the records may be taken to be as large as those of the sample
    void write(String query, boolean trustsSample) throws SQLException {
        long fields = tables.stream().flatMap(TopicTable::leaves).count();
        Map<String, String> types = database.types(query);
        int sampledRows = groupRows(fields, TopicTable::sampleBytes);
        if (fields > STORED_FIELDS_MAX) {
            write(portable("(" + query + ")", types, false), Chunk.ROWS_MAX);
        } else if (trustsSample && sampledRows >= SAMPLED_GROUP_ROWS_MIN && !types.containsValue("HUGEINT")
                && tables.stream().allMatch(each -> each.sampleBytes() > 0)) {
            write(portable("(" + query + ")", types, false), sampledRows);
        } else {
            QueryResult.store(database, query);
            write(portable(QueryResult.TABLE, types, true), groupRows(fields, TopicTable::rowBytes));
        }
    }

    /// A row is taken to have all that is read of a record of each topic.
    private int groupRows(long fields, ToLongFunction<TopicTable> recordBytes) {
        long bytes = Math.max(1, Math.max(tables.stream().mapToLong(recordBytes).sum(), fields * CELL_BYTES));
        return Math.clamp(database.bytesPerThread() / GROUP_COPIES / bytes, Chunk.ROWS_MAX, GROUP_ROWS_MAX);
    }

    /// Casts the columns that Parquet would not hold. It has no integers of 128 bits, which DuckDB gives every sum, and
    /// would store them as doubles. Its intervals have no sign and only milliseconds, pandas reads them as bytes, and
    /// polars refuses the whole file, so they become texts.
    ///
    /// @param isStored whether the rows can be read twice, to see if 64 bits hold their integers
    private String portable(String rows, Map<String, String> types, boolean isStored) throws SQLException {
        var casts = new ArrayList<String>();
        for (var each : types.entrySet()) {
            String column = LockedDatabase.identifier(each.getKey());
            String type = each.getValue().equals("HUGEINT") ? integerType(column, rows, isStored)
                    : INTERVAL.matcher(each.getValue()).replaceAll(it -> it.group(1) == null ? "VARCHAR" : "$1");
            if (!type.equals(each.getValue())) casts.add(column + "::" + type + " as " + column);
        }
        return casts.isEmpty() ? rows : "(select * replace (" + String.join(", ", casts) + ") from " + rows + ")";
    }

    private String integerType(String column, String rows, boolean isStored) throws SQLException {
        if (!isStored) return DECIMAL;
        if (holdsAll("bigint", column, rows)) return "bigint";
        return holdsAll(DECIMAL, column, rows) ? DECIMAL : "HUGEINT";
    }

    private boolean holdsAll(String type, String column, String table) throws SQLException {
        return database.value("select count(" + column + ") - count(try_cast(" + column + " as " + type + ")) from "
                + table).equals("0");
    }

    private void write(String rows, int groupRows) throws SQLException {
        database.execute("copy " + rows + " to " + LockedDatabase.literal(file(database).toString())
                + " (format parquet, use_tmp_file false, row_group_size " + groupRows + ")");
    }
}
