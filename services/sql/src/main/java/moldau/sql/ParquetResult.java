package moldau.sql;

import java.nio.file.Path;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import moldau.base.Printable;

/// Writes a query's result as Parquet, into the database's temporary directory.
final class ParquetResult {
    /// DuckDB's own size of a row group.
    private static final int GROUP_ROWS_MAX = 122_880;
    /// How many copies of a row group to budget for. A thread holds several forms of it, and cannot spill them.
    private static final int GROUP_COPIES = 8;
    /// What a cell takes, also if it is null.
    private static final int CELL_BYTES = 16;
    /// A table needs blocks of memory for each scalar field, so a result with more is not stored in one.
    private static final int STORED_FIELDS_MAX = 300;
    private static final String DECIMAL = "decimal(38, 0)";

    private final LockedDatabase database;
    private final long fields;

    /// @param fields the number of scalar fields in a row, at all levels
    ParquetResult(LockedDatabase database, long fields) {
        this.database = database;
        this.fields = fields;
    }

    static Path file(LockedDatabase database) {
        return database.directory().resolve("result.parquet");
    }

    /// Whether a query's rows are to be written while it runs. Intervals need a table, to be compared with the file.
    boolean isWide(String query) throws SQLException {
        return fields > STORED_FIELDS_MAX && columns("(" + query + ")", type -> type.contains("INTERVAL")).isEmpty();
    }

    /// @param rowBytes about how large the rows' texts are
    void writeTable(String table, long rowBytes) throws SQLException {
        long bytes = Math.max(1, Math.max(rowBytes, fields * CELL_BYTES));
        write(withIntegers(table, true),
                Math.clamp(database.bytesPerThread() / GROUP_COPIES / bytes, SliceReader.ROWS_MAX, GROUP_ROWS_MAX));
        for (String each : columns(table, type -> type.contains("INTERVAL"))) checkIntervals(table, each);
    }

    /// An interval of Parquet has only milliseconds, and DuckDB cuts off the rest.
    private void checkIntervals(String table, String column) throws SQLException {
        String changed = database.value("select 1 from " + table + " a positional join read_parquet("
                + LockedDatabase.literal(file(database).toString()) + ") b where a." + column + " <> b." + column
                + " limit 1");
        if (changed == null) return;
        throw Refusals.needsCast("Parquet cannot hold the intervals of " + Printable.escape(column) + " exactly")
                .hint("for their microseconds", "epoch_us(NAME)");
    }

    /// The quoted names of the columns that have such a type.
    private List<String> columns(String rows, Predicate<String> hasType) throws SQLException {
        var names = new ArrayList<String>();
        try (Statement statement = database.connection().createStatement()) {
            ResultSet columns = statement.executeQuery("describe from " + rows);
            while (columns.next()) {
                if (hasType.test(columns.getString(2))) names.add(LockedDatabase.identifier(columns.getString(1)));
            }
        }
        return names;
    }

    /// Writes the rows while the query runs, in the smallest row groups.
    void writeQuery(String query) throws SQLException {
        write(withIntegers("(" + query + ")", false), SliceReader.ROWS_MAX);
    }

    /// Parquet has no integers of 128 bits, which DuckDB gives every sum, and would store them as doubles.
    ///
    /// @param isStored whether the rows can be read twice, to see if 64 bits hold them
    private String withIntegers(String rows, boolean isStored) throws SQLException {
        var casts = new ArrayList<String>();
        for (String each : columns(rows, "HUGEINT"::equals)) {
            for (String type : isStored ? List.of("bigint", DECIMAL) : List.of(DECIMAL)) {
                if (isStored && !holdsAll(type, each, rows)) continue;
                casts.add(each + "::" + type + " as " + each);
                break;
            }
        }
        return casts.isEmpty() ? rows : "(select * replace (" + String.join(", ", casts) + ") from " + rows + ")";
    }

    private boolean holdsAll(String type, String column, String table) throws SQLException {
        return database.value("select count(" + column + ") - count(try_cast(" + column + " as " + type + ")) from "
                + table).equals("0");
    }

    private void write(String rows, int groupRows) throws SQLException {
        database.execute("copy " + rows + " to " + LockedDatabase.literal(file(database).toString())
                + " (format parquet, row_group_size " + groupRows + ")");
    }
}
