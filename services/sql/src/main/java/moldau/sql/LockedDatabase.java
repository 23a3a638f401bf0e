package moldau.sql;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Properties;
import java.util.SequencedMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import moldau.base.Printable;
import moldau.base.failure.Exit;
import moldau.base.failure.Failure;
import moldau.base.failure.InputLimit;
import moldau.base.os.FileTree;
import org.duckdb.DuckDBDriver;

/// DuckDB in memory. It loads no extension, opens no connection, and reaches no file outside its own temporary
/// directory, whatever the query says. A run of a query has one transaction, so `now()` is one and the same time.
final class LockedDatabase implements AutoCloseable {
    private static final Pattern OUT_OF_MEMORY = Pattern.compile("^Out of Memory Error|java\\.lang\\.OutOfMemoryError");
    private static final Pattern TOO_DEEP = Pattern.compile("^(\\w+ Error: )?Max expression depth limit");
    /// DuckDB may wrap this message in JSON. The group is the operating system's reason.
    private static final Pattern UNWRITTEN =
            Pattern.compile("^IO Error: .*?Could not write file \\\\?\"[^\"]*\": ([^\"\n]*)");
    private static final int ADDED_LEVELS_MAX = 100;

    private final QueryMemory memory;
    private final Path directory;
    private final Thread cleaner = new Thread(this::deleteDirectory, "sql-cleaner");
    private Connection connection;

    LockedDatabase(QueryMemory memory) {
        this.memory = memory;
        try {
            directory = Files.createTempDirectory("moldau-sql-").toRealPath();
        } catch (IOException e) {
            throw failure("no temporary directory can be created: " + e.getMessage());
        }
        Runtime.getRuntime().addShutdownHook(cleaner);
        try {
            connection = new DuckDBDriver().connect("jdbc:duckdb:", settings());
            for (String each : List.of("allowed_directories = [" + literal(directory.toString()) + "]",
                    "enable_external_access = false", "TimeZone = 'UTC'",
                    // DuckDB also counts what it adds to a query, and the statements into which a query is wrapped.
                    "max_expression_depth = " + (InputLimit.QUERY_DEPTH.max() + ADDED_LEVELS_MAX),
                    // With caching, filters would buffer 2,048 rows of any size, regardless of the memory limit.
                    "enable_caching_operators = false", "lock_configuration = true")) {
                execute("set " + each);
            }
            connection.setAutoCommit(false);
        } catch (SQLException | LinkageError e) {
            close();
            throw failure("DuckDB cannot start: " + (e.getCause() == null ? e : e.getCause()).getMessage())
                    .hint("its library is unpacked in", System.getProperty("java.io.tmpdir"));
        }
    }

    private Properties settings() {
        var settings = new Properties();
        for (String each : List.of("autoinstall_known_extensions", "autoload_known_extensions",
                "allow_community_extensions", "allow_persistent_secrets")) {
            settings.put(each, "false");
        }
        settings.put("memory_limit", memory.databaseMb() + "MiB");
        settings.put("threads", Integer.toString(memory.threads()));
        settings.put("temp_directory", directory.resolve("spill").toString());
        settings.put(DuckDBDriver.JDBC_STREAM_RESULTS, "true");
        return settings;
    }

    Connection connection() {
        return connection;
    }

    int threads() {
        return memory.threads();
    }

    long bytesPerThread() {
        return ((long) memory.databaseMb() << 20) / memory.threads();
    }

    Path directory() {
        return directory;
    }

    void execute(String sql) throws SQLException {
        try (Statement statement = connection.createStatement()) {
            statement.execute(sql);
        }
    }

    /// The first cell of the result, as text; null for SQL's null.
    String value(String sql) throws SQLException {
        try (Statement statement = connection.createStatement(); ResultSet result = statement.executeQuery(sql)) {
            return result.next() ? result.getString(1) : null;
        }
    }

    /// The names and the types of a query's columns. It does not run.
    SequencedMap<String, String> types(String query) throws SQLException {
        var types = new LinkedHashMap<String, String>();
        try (Statement statement = connection.createStatement()) {
            ResultSet columns = statement.executeQuery("describe " + query);
            while (columns.next()) types.put(columns.getString(1), columns.getString(2));
        }
        return types;
    }

    /// Begins a new transaction, because DuckDB accepts nothing more in one in which a statement has failed. The views
    /// and macros are gone then, and `now()` is later.
    void beginAgain() throws SQLException {
        connection.rollback();
    }

    /// Whether this message of DuckDB says that a query is nested too deeply.
    static boolean isTooDeep(String message) {
        return TOO_DEEP.matcher(message).find();
    }

    static Failure tooDeep() {
        return InputLimit.QUERY_DEPTH.failure("an expression");
    }

    static boolean isOutOfMemory(Exception e) {
        return e instanceof SQLException && OUT_OF_MEMORY.matcher(e.getMessage()).find();
    }

    static String literal(String text) {
        return "'" + text.replace("'", "''") + "'";
    }

    static String identifier(String name) {
        return '"' + name.replace("\"", "\"\"") + '"';
    }

    static Failure failure(String message) {
        return Failure.of(Exit.FAILED, "M-2081 QUERY_FAILED", message);
    }

    /// DuckDB's message, without its excerpt of the statement into which the query was wrapped.
    Failure explained(SQLException e) {
        // Replace DuckDB's out-of-memory message, which suggests settings that are locked. It reports a Java
        // OutOfMemoryError only as text.
        if (isOutOfMemory(e)) return memory.exhausted();
        if (isTooDeep(e.getMessage())) return tooDeep();
        Matcher unwritten = UNWRITTEN.matcher(e.getMessage());
        if (unwritten.find()) {
            return failure("a temporary file cannot be written in " + directory.getParent() + ": " + unwritten.group(1))
                    .hint("to use another directory", "KAFKA_OPTS=-Djava.io.tmpdir=DIRECTORY");
        }
        return failure(e.getMessage().lines().takeWhile(line -> !line.startsWith("LINE "))
                .filter(line -> !line.isBlank()).map(line -> Printable.escape(line.replace("\t", "  ")))
                .collect(Collectors.joining("\n  ")));
    }

    @Override
    public void close() {
        try {
            if (connection != null) connection.close();
        } catch (SQLException e) {
            throw explained(e);
        } finally {
            deleteDirectory();
            Runtime.getRuntime().removeShutdownHook(cleaner);
        }
    }

    private void deleteDirectory() {
        try {
            FileTree.delete(directory);
        } catch (IOException e) {
            throw new UncheckedIOException("cannot delete " + directory, e);
        }
    }
}
