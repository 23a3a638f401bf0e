package moldau.cli.table;

import java.util.List;
import java.util.stream.Stream;
import moldau.base.failure.Exit;
import moldau.base.failure.Failure;
import moldau.cli.options.Arguments;
import moldau.cli.options.CommandNames;
import moldau.cli.options.Grammar;
import moldau.cli.session.ReadAsOptions;
import moldau.cli.session.RegistryOption;
import moldau.cli.session.Session;
import moldau.cli.terminal.Terminal;

/// `moldau table VERB`. This class names nothing of Iceberg or DuckDB, so that its help works where they are not
/// installed.
public final class TableCommand {
    static final String TO = "--to";
    static final String NAMESPACE = "--namespace";
    static final String STORE_CONFIG = "--store-config";

    private TableCommand() {}

    public static int run(Terminal terminal, List<String> words) {
        String verb = words.isEmpty() ? "" : words.getFirst();
        Grammar grammar = switch (verb) {
            case "run" -> runOptions();
            case "status" -> options("moldau table status [TOPIC...] --to PLACE")
                    .choice("-o,--output", "json", "print one line of JSON for each table");
            case "resume" -> options("moldau table resume TOPIC --to PLACE [--offsets same|earliest]"
                    + " [--column renamed|replaced]")
                    .choice(TableResume.OFFSETS, "same|earliest",
                            "where to go on in a topic that was created again, or is another cluster's")
                    .choice(TableResume.COLUMN, "renamed|replaced",
                            "what has happened to a database's column in whose place another has come");
            case "repair" -> withResources(withFormats(options("moldau table repair TOPIC --to PLACE")));
            case "erase" -> withResources(options("moldau table erase TOPIC --key KEY --to PLACE")
                    .value("--key", "text", "the key, as the column _key has it")
                    .flag("-y,--yes", "do not ask for confirmation"));
            case "expire" -> options("moldau table expire TOPIC --after DURATION|never --to PLACE")
                    .value("--after", "duration", "the age at which rows are removed, by their records' timestamps")
                    .flag("-y,--yes", "do not ask for confirmation");
            default -> throw CommandNames.unknownVerb("table", verb);
        };
        Arguments given = Session.read(terminal, grammar, words.subList(1, words.size()));
        if (given == null) return Exit.OK;
        if (!given.has(TO)) throw grammar.misused(TO + " must name a directory, s3://bucket/prefix or a catalog's URL");
        requireLibraries();
        return switch (verb) {
            case "run" -> TableRun.run(terminal, given);
            case "status" -> TableStatus.run(terminal, given);
            case "resume" -> TableResume.run(terminal, given);
            case "repair" -> TableRepair.run(terminal, given);
            case "erase" -> TableErase.run(terminal, given);
            default -> TableExpire.run(terminal, given);
        };
    }

    private static Grammar options(String usage) {
        return Session.grammar(usage)
                .value(TO, "place", "a directory, s3://bucket/prefix, or the URL of an Iceberg REST catalog")
                .value(NAMESPACE, "name", "the namespace in a catalog (default: kafka)")
                .value(STORE_CONFIG, "file", "a properties file with the settings of the bucket and the catalog");
    }

    private static Grammar runOptions() {
        return withResources(withFormats(
                options("moldau table run [TOPIC...] --to PLACE [--mode append|latest] [--until-caught-up]")
                        .value("--topics", "regex", "also keep the topics whose whole names match, now or later")
                        .choice("--mode", "append|latest",
                                "a row for every record, or for the last of each key (default for a new table: append)")
                        .flag("--until-caught-up", "end when the tables have what the topics had at the start")
                        .value("--partition-by", "day|day(column)",
                                "partition by the day of the records' timestamps, or of a column")
                        .value("--interval", "duration", "the time between commits (default: 1m, or 30s for latest)")
                        .value("--keep-snapshots", "duration",
                                "how long replaced snapshots stay (default: the table's own time, or 1h)")
                        .value("--group", "name", "the consumer group that shows the lag (default: moldau-tables)")
                        .value("--metrics", "[host:]port", "serve /metrics for Prometheus (default host: 127.0.0.1)")
                        .value(WriterMetrics.TOKEN_FILE, "file", "the bearer token that /metrics asks for (default with"
                                + " a login to the cluster: ./" + WriterMetrics.DEFAULT_FILE + ")")));
    }

    private static Grammar withFormats(Grammar grammar) {
        return RegistryOption.addTo(ReadAsOptions.addTo(
                grammar.value("--schema", "[topic=]file", "a JSON Schema or an Avro schema for plain JSON values")));
    }

    private static Grammar withResources(Grammar grammar) {
        return grammar.value("--memory", "MB", "what the whole process may use (default: 1024)")
                .value("--work-dir", "directory", "for temporary files (default: the system's)");
    }

    private static void requireLibraries() {
        if (Stream.of("/org/duckdb/DuckDBDriver.class", "/moldau/tables/TableWriter.class")
                .allMatch(each -> TableCommand.class.getResource(each) != null)) {
            return;
        }
        throw Failure.of(Exit.FAILED, "M-2080 NO_DUCKDB",
                        "moldau table needs DuckDB and Iceberg's library, which the small archive leaves out")
                .hint("use instead", "the archive for your platform, the Debian package or the image");
    }
}
