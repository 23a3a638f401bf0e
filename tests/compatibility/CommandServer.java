import java.io.IOException;
import java.io.PrintStream;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.HashMap;
import java.util.List;
import moldau.cli.Main;
import moldau.cli.terminal.Terminal;

/// Runs commands in one JVM, because a JVM for each of several hundred would take minutes.
///
/// `command-server.sh` writes the name of a directory into a named pipe. That directory has the command's `words`, its
/// `environment` and its input `in`, and gets `out`, `err` and finally `status`.
public final class CommandServer {
    private static final int CRASHED = 70;

    private CommandServer() {}

    public static void main(String[] args) throws IOException {
        // A pipe that is also open for writing does not end when a caller closes it.
        try (var calls = new RandomAccessFile(args[0], "rw")) {
            while (true) {
                Path call = Path.of(calls.readLine());
                Files.writeString(call.resolve("status"), run(call) + "\n");
            }
        }
    }

    private static int run(Path call) throws IOException {
        List<String> words = entries(call.resolve("words"));
        var environment = new HashMap<String, String>();
        for (String entry : entries(call.resolve("environment"))) {
            String[] parts = entry.split("=", 2);
            environment.put(parts[0], parts[1]);
        }
        try (var in = Files.newInputStream(call.resolve("in"));
                var out = new PrintStream(call.resolve("out").toFile());
                var err = new PrintStream(call.resolve("err").toFile())) {
            try {
                return words.getFirst().equals("parquet") ? printParquet(words.get(1), out)
                        : Main.run(new Terminal(in, out, err, environment, false, false, false), words);
            } catch (RuntimeException | SQLException e) {
                e.printStackTrace(err);
                return CRASHED;
            }
        }
    }

    /// Prints the columns and rows of a file as plain DuckDB reads them.
    private static int printParquet(String file, PrintStream out) throws SQLException {
        try (var database = DriverManager.getConnection("jdbc:duckdb:"); var statement = database.createStatement()) {
            for (String query : List.of("select column_name || ' ' || column_type from (describe from '%s')",
                    "select r::varchar from '%s' r")) {
                try (var rows = statement.executeQuery(query.formatted(file))) {
                    while (rows.next()) out.println(rows.getString(1));
                }
            }
        }
        return 0;
    }

    private static List<String> entries(Path file) throws IOException {
        List<String> entries = List.of(Files.readString(file).split("\0", -1));
        return entries.subList(0, entries.size() - 1);
    }
}
