package moldau.sql;

import java.nio.file.Path;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.regex.Pattern;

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
    /// The group is a quoted name, which may have that word too.
    private static final Pattern INTERVAL = Pattern.compile("(\"[^\"]*\")|\\bINTERVAL\\b");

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

    /// Whether a query's rows are to be written while it runs.
    boolean isWide() {
        return fields > STORED_FIELDS_MAX;
    }

    /// @param rowBytes about how large the rows' texts are
    void writeTable(String table, long rowBytes) throws SQLException {
        long bytes = Math.max(1, Math.max(rowBytes, fields * CELL_BYTES));
        write(portable(table, true),
                Math.clamp(database.bytesPerThread() / GROUP_COPIES / bytes, SliceReader.ROWS_MAX, GROUP_ROWS_MAX));
    }

    /// Writes the rows while the query runs, in the smallest row groups.
    void writeQuery(String query) throws SQLException {
        write(portable("(" + query + ")", false), SliceReader.ROWS_MAX);
    }

    /// Casts the columns that Parquet would not hold. It has no integers of 128 bits, which DuckDB gives every sum, and
    /// would store them as doubles. Its intervals have no sign and only milliseconds, pandas reads them as bytes, and
    /// polars refuses the whole file, so they become texts.
    ///
    /// @param isStored whether the rows can be read twice, to see if 64 bits hold their integers
    private String portable(String rows, boolean isStored) throws SQLException {
        var casts = new ArrayList<String>();
        for (var each : types(rows).entrySet()) {
            String column = each.getKey();
            String type = each.getValue().equals("HUGEINT") ? integerType(column, rows, isStored)
                    : INTERVAL.matcher(each.getValue()).replaceAll(it -> it.group(1) == null ? "VARCHAR" : "$1");
            if (!type.equals(each.getValue())) casts.add(column + "::" + type + " as " + column);
        }
        return casts.isEmpty() ? rows : "(select * replace (" + String.join(", ", casts) + ") from " + rows + ")";
    }

    /// By the quoted names of the columns.
    private Map<String, String> types(String rows) throws SQLException {
        var types = new LinkedHashMap<String, String>();
        try (Statement statement = database.connection().createStatement()) {
            ResultSet columns = statement.executeQuery("describe from " + rows);
            while (columns.next()) types.put(LockedDatabase.identifier(columns.getString(1)), columns.getString(2));
        }
        return types;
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
                + " (format parquet, row_group_size " + groupRows + ")");
    }
}
