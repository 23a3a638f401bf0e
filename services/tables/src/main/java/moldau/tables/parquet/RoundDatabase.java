package moldau.tables.parquet;

import java.io.IOException;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Properties;
import java.util.stream.Collectors;
import moldau.base.os.FileTree;
import org.apache.iceberg.Schema;
import org.apache.iceberg.types.TypeUtil;
import org.apache.iceberg.types.Types;
import org.duckdb.DuckDBAppender;
import org.duckdb.DuckDBConnection;
import org.duckdb.DuckDBDriver;
import org.roaringbitmap.IntIterator;
import org.roaringbitmap.RoaringBitmap;

/// DuckDB and its temporary files, for one round. It loads no extension, and reaches only the `WorkFolder`.
public final class RoundDatabase implements AutoCloseable {
    /// How many copies of a row group to budget for, because DuckDB holds several forms of it and cannot spill them.
    private static final int GROUP_COPIES = 12;
    /// DuckDB writes this many outermost columns at once, and reserves a dictionary for each field inside them.
    private static final int COLUMNS_AT_ONCE = 8;
    private static final int DICTIONARY_BYTES = 1 << 20;
    private static final int DICTIONARY_ENTRY_BYTES = 200;
    /// All dictionaries together get one of this many parts of the memory.
    private static final int DICTIONARY_PARTS = 16;

    private final WorkFolder work;
    private final Path folder;
    private final int memoryMb;
    /// Null until the first statement, because most rounds of a quiet table have none.
    private Connection connection;
    private int names;

    /// Takes the rows of a result, one after the other. It must not use the database.
    interface RowTaker {
        void take(ResultSet row) throws SQLException, IOException;
    }

    /// @param memoryMb what DuckDB may hold before it spills to files
    public RoundDatabase(WorkFolder work, int memoryMb) throws IOException {
        this.work = work;
        this.folder = work.emptyFolder("round");
        this.memoryMb = memoryMb;
    }

    public Path file(String name) {
        return folder.resolve(name);
    }

    /// A file that no other part of the round uses.
    Path newFile() {
        return file("file-" + ++names);
    }

    /// Whether DuckDB or Java has found too little memory for a step.
    public static boolean isOutOfMemory(Throwable failure) {
        return failure instanceof OutOfMemoryError
                || failure instanceof SQLException && String.valueOf(failure.getMessage()).contains("Out of Memory");
    }

    /// The options of `COPY` with which a Parquet file of these columns fits the memory.
    String parquetOptions(Schema schema) {
        String options = "format parquet, write_bloom_filter false, row_group_size_bytes '"
                + Math.clamp(memoryMb / GROUP_COPIES, 4, 64) + "MB'";
        int fields = schema.columns().stream().map(each -> TypeUtil.indexById(Types.StructType.of(each)).size())
                .sorted(Comparator.reverseOrder()).limit(COLUMNS_AT_ONCE).reduce(1, Integer::sum);
        long bytes = ((long) memoryMb << 20) / DICTIONARY_PARTS / fields;
        return bytes >= DICTIONARY_BYTES / 2 ? options : options + ", dictionary_size_limit "
                + bytes / DICTIONARY_ENTRY_BYTES + ", string_dictionary_page_size_limit " + bytes / 2;
    }

    private Connection connection() throws SQLException {
        if (connection != null) return connection;
        var settings = new Properties();
        for (String each : List.of("autoinstall_known_extensions", "autoload_known_extensions",
                "allow_community_extensions", "allow_persistent_secrets", "enable_external_file_cache",
                "preserve_insertion_order")) {
            settings.put(each, "false");
        }
        settings.put(DuckDBDriver.JDBC_STREAM_RESULTS, "true");
        settings.put("memory_limit", memoryMb + "MiB");
        // One thread keeps the rows in their order, and needs the least memory and CPU for each.
        settings.put("threads", "1");
        settings.put("temp_directory", file("spill").toString());
        connection = new DuckDBDriver().connect("jdbc:duckdb:", settings);
        for (String each : List.of("allowed_directories = [" + literal(work.path()) + "]",
                "enable_external_access = false", "TimeZone = 'UTC'", "enable_caching_operators = false",
                // Each join has its narrow side on the right, and only that side is held in memory.
                "disabled_optimizers = 'join_order,build_side_probe_side'")) {
            execute("set " + each);
        }
        return connection;
    }

    void execute(String sql) throws SQLException {
        try (Statement statement = connection().createStatement()) {
            statement.execute(sql);
        }
    }

    /// The rows of a small result, as texts and nulls.
    List<String[]> query(String sql) throws SQLException {
        try (Statement statement = connection().createStatement(); ResultSet result = statement.executeQuery(sql)) {
            var rows = new ArrayList<String[]>();
            while (result.next()) {
                var row = new String[result.getMetaData().getColumnCount()];
                for (int i = 0; i < row.length; i++) row[i] = result.getString(i + 1);
                rows.add(row);
            }
            return rows;
        }
    }

    long number(String sql) throws SQLException {
        return Long.parseLong(query(sql).getFirst()[0]);
    }

    void stream(String sql, RowTaker taker) throws SQLException, IOException {
        try (Statement statement = connection().createStatement(); ResultSet result = statement.executeQuery(sql)) {
            while (result.next()) taker.take(result);
        }
    }

    /// Creates a table with these numbers in its column `n`, and returns its name.
    String tableOf(RoaringBitmap numbers) throws SQLException {
        String table = "numbers_" + ++names;
        execute("create table " + table + " (n bigint)");
        try (DuckDBAppender appender = connection().unwrap(DuckDBConnection.class).createAppender(table)) {
            for (IntIterator each = numbers.getIntIterator(); each.hasNext();) {
                appender.beginRow().append((long) each.next()).endRow();
            }
        }
        return table;
    }

    /// Writes a temporary Parquet file.
    ///
    /// @param schema has at least the query's nested columns
    void copy(String query, Schema schema, Path to) throws SQLException {
        execute("copy (" + query + ") to " + literal(to) + " (" + parquetOptions(schema) + ")");
    }

    /// The rows of Parquet files. A directory whose name has an equals sign must not become a column.
    static String rowsOf(List<Path> files) {
        return files.stream().map(RoundDatabase::literal)
                .collect(Collectors.joining(", ", "read_parquet([", "], hive_partitioning = false)"));
    }

    static String literal(Object text) {
        return "'" + text.toString().replace("'", "''") + "'";
    }

    static String name(Object identifier) {
        return '"' + identifier.toString().replace("\"", "\"\"") + '"';
    }

    @Override
    public void close() throws SQLException, IOException {
        try {
            if (connection != null) connection.close();
        } finally {
            FileTree.delete(folder);
        }
    }
}
