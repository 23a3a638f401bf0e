package moldau.cli.sql;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import moldau.base.failure.Exit;
import moldau.base.failure.Failure;
import moldau.cli.options.Arguments;
import moldau.cli.session.ReadAsOptions;
import moldau.cli.session.RegistryOption;
import moldau.cli.session.Session;
import moldau.cli.terminal.ProcessEnd;
import moldau.cli.terminal.Terminal;
import moldau.records.csv.CsvCells;
import moldau.sql.QueryMemory;
import moldau.sql.ReadOptions;
import moldau.sql.ResultForm;
import moldau.sql.TopicQuery;
import moldau.sql.TopicSource;

/// `moldau sql QUERY`. This class names nothing of DuckDB, so that its help works where DuckDB is not installed.
public final class SqlCommand {
    private static final Pattern OTHER_COMPRESSION = Pattern.compile("(?is).*\\.(zip|zstd?|xz|bz2|lz4)");

    private SqlCommand() {}

    public static int run(Terminal terminal, List<String> words) {
        Arguments given = Session.read(terminal, RegistryOption.addTo(ReadAsOptions.addTo(Session.grammar(
                        "moldau sql QUERY [-o table|csv|json|parquet] [--file path]")
                .choice("-o,--output", "table|csv|json|parquet",
                        "the format of the result (default: by the extension of --file, else table)")
                .value("--file", "path", "write the result to this file, with gzip if its name ends in .gz")
                .flag("--plain", "in CSV, put no apostrophe before texts that a spreadsheet would run as formulas")
                .flag(ReadOptions.SKIP, "leave out the records whose keys or values cannot be decoded")
                .value(QueryMemory.OPTION, "MB", "what the whole process may use, at least "
                        + QueryMemory.PROCESS_MB_MIN + " (default: " + QueryMemory.DEFAULT_MB + ")")
                .flag("--stats", "say how many records were read"))), words);
        if (given == null) return Exit.OK;
        if (given.words().size() != 1) throw given.grammar().misused("give one query, in quotes");
        Path file = given.has("--file") ? Path.of(given.get("--file", "")).toAbsolutePath() : null;
        if (file != null && (Files.isDirectory(file) || !Files.isDirectory(file.getParent()))) {
            throw given.grammar().misused("--file must name a file in a directory that exists");
        }
        String format = given.get("--output", formatOf(file));
        if (format.equals("parquet") && file == null && terminal.outIsPerson()) {
            throw given.grammar().misused("Parquet is not text: name a file with --file");
        }
        if (file != null && OTHER_COMPRESSION.matcher(file.toString()).matches() && !given.has("--output")) {
            throw given.grammar().misused("--file can be compressed only with gzip, as in result.csv.gz");
        }
        if (given.has("--plain") && !format.equals("csv")) throw given.grammar().misused("--plain needs -o csv");
        QueryMemory memory = !given.has(QueryMemory.OPTION) ? QueryMemory.byDefault()
                : QueryMemory.of(given.integer(QueryMemory.OPTION, 0, QueryMemory.PROCESS_MB_MIN));
        ReadAsOptions choices = ReadAsOptions.of(given);
        var options = new ReadOptions(choices::key, choices::value, given.has(ReadOptions.SKIP));
        requireDuckDb();
        // Hooks delete the temporary files, and DuckDB's library if it had to be unpacked.
        ProcessEnd.runHooks();
        Consumer<String> notice = each -> terminal.err().println("% " + each);
        return Session.run(terminal, given, null, cluster -> {
            var source = new TopicSource(cluster::admin, cluster.settings(),
                    () -> RegistryOption.open(terminal, given, cluster).forDecoding(), options, notice);
            try (var query = new TopicQuery(source, memory, given.words().getFirst())) {
                var csv = new CsvCells(given.has("--plain"));
                new ResultOutput(query.run(formOf(format)), csv).write(format, file, terminal.out());
                terminal.out().flush();
                query.remarks(given.has("--stats")).forEach(notice);
                csv.notices("--plain").forEach(notice);
            } catch (OutOfMemoryError e) {
                throw memory.exhausted();
            }
            return Exit.OK;
        });
    }

    private static String formatOf(Path file) {
        String name = file == null ? "" : file.toString().toLowerCase(Locale.ROOT).replaceFirst("\\.gz$", "");
        return switch (name.substring(name.lastIndexOf('.') + 1)) {
            case "csv" -> "csv";
            case "json", "jsonl", "ndjson" -> "json";
            case "parquet" -> "parquet";
            default -> "table";
        };
    }

    private static ResultForm formOf(String format) {
        return switch (format) {
            case "parquet" -> ResultForm.PARQUET;
            case "json" -> ResultForm.JSON;
            default -> ResultForm.TEXTS;
        };
    }

    private static void requireDuckDb() {
        if (SqlCommand.class.getResource("/org/duckdb/DuckDBDriver.class") != null) return;
        throw Failure.of(Exit.FAILED, "M-2080 NO_DUCKDB", "moldau sql needs DuckDB, which the small archive leaves out")
                .hint("either install", "the archive for your platform, the Debian package or the image")
                .hint("or put into lib/sql", "org.duckdb:duckdb_jdbc:2.0.1.0 from Maven Central");
    }
}
