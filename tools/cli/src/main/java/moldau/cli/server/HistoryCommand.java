package moldau.cli.server;

import java.io.PrintStream;
import java.math.BigDecimal;
import java.math.MathContext;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.LocalTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeParseException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Stream;
import moldau.base.Amounts;
import moldau.base.failure.Exit;
import moldau.base.failure.Failure;
import moldau.base.settings.Quantities;
import moldau.cli.local.LocalCluster;
import moldau.cli.local.NodeFolders;
import moldau.cli.options.Arguments;
import moldau.cli.options.Grammar;
import moldau.cli.session.Session;
import moldau.cli.terminal.JsonObject;
import moldau.cli.terminal.ProgressLine;
import moldau.cli.terminal.Table;
import moldau.cli.terminal.Terminal;
import moldau.history.HistorySample;
import moldau.history.Measure;
import moldau.history.Measured;
import moldau.history.NodeHistory;

/// `moldau history --at 03:00`: shows the metrics that a node recorded at a given time. It reads the node's history
/// file, so it also works when the node is down, which is when it is needed most.
public final class HistoryCommand {
    private static final long AT_MS = 300_000;
    private static final long LATELY_MS = 3_600_000;
    private static final int STEPS = 30;
    private static final int LINES = 10;
    private static final DateTimeFormatter TIME = DateTimeFormatter.ofPattern("yyyy-MM-dd HH:mm:ss");

    private final PrintStream out;
    private final ZoneId zone;
    private final boolean isJson;

    private HistoryCommand(PrintStream out, ZoneId zone, boolean isJson) {
        this.out = out;
        this.zone = zone;
        this.isJson = isJson;
    }

    public static int run(Terminal terminal, List<String> words) {
        Grammar grammar = new Grammar("moldau history [--at 03:00] [--for 1h] [--topic NAME | --group NAME]")
                .value("--at", "time", "the start time, such as 03:00 (the most recent one), -8h or 2026-11-01T03:00")
                .value("--for", "duration", "the length of the period (default: 5m with --at, otherwise the last 1h)")
                .value("--topic", "name", "show only this topic")
                .value("--group", "name", "show only this group")
                .value("-n,--lines", "count", "the number of topics and groups to show (default: 10)")
                .flag("--utc", "read and show times in UTC instead of the local time zone")
                .value("-c,--config", "FILE", "the node's configuration file, if it was not started in this directory")
                .value("--data", "DIR", "instead of -c, the node's metadata log directory")
                .choice("-o,--output", "json", "print one line of JSON for each row; unknown values are null")
                .withHelp();
        Arguments given = Session.read(terminal, grammar, words);
        if (given == null) return Exit.OK;
        if (!given.words().isEmpty()) throw grammar.misused("did not expect '" + given.words().getFirst() + "'");
        given.exclude("--topic", "--group");
        given.exclude("--config", "--data");
        ZoneId zone = given.has("--utc") ? ZoneOffset.UTC : ZoneId.systemDefault();
        long nowMs = System.currentTimeMillis();
        long spanMs = given.has("--for") ? given.durationMs("--for") : given.has("--at") ? AT_MS : LATELY_MS;
        if (spanMs < NodeHistory.STEP_MS || spanMs > NodeHistory.KEPT_MS) {
            throw grammar.misused("--for must be between 10s and 31d");
        }
        long fromMs = given.has("--at") ? time(given.get("--at", ""), nowMs, zone) : nowMs - spanMs;
        if (fromMs < 0) throw grammar.misused("--at must be a time such as 03:00, -8h, 2026-11-01 or 2026-11-01T03:00");
        if (fromMs >= nowMs) throw grammar.misused("--at is in the future");
        long toMs = Math.min(nowMs, fromMs + spanMs);
        int lines = given.integer("--lines", LINES, 1);
        Measured of = given.has("--topic") ? Measured.topic(given.get("--topic", ""))
                : given.has("--group") ? Measured.group(given.get("--group", "")) : Measured.NODE;
        Path data = data(given, terminal.environment());
        var history = new NodeHistory(data);
        var command = new HistoryCommand(terminal.out(), zone, given.has("--output"));
        NodeHistory.TimeSeries course = history.course(of, fromMs, toMs, STEPS, nowMs);
        if (course.samples().stream().allMatch(HistorySample::isEmpty)) throw command.nothing(of, data, fromMs, toMs);
        command.course(of, data, course);
        if (of == Measured.NODE) {
            HistorySample all = history.all(fromMs, toMs, nowMs).samples().getFirst();
            command.busiest(all, Measured.Kind.TOPIC, lines);
            command.busiest(all, Measured.Kind.GROUP, lines);
        }
        return Exit.OK;
    }

    /// Parses a time such as `03:00`, `-8h` or `2026-11-01T03:00` into epoch milliseconds; negative if it is invalid.
    static long time(String text, long nowMs, ZoneId zone) {
        if (text.startsWith("-")) {
            long agoMs = Quantities.msOrNone(text.substring(1));
            return agoMs < 0 ? -1 : nowMs - agoMs;
        }
        try {
            if (text.matches("\\d\\d?:\\d\\d(:\\d\\d)?")) {
                ZonedDateTime now = Instant.ofEpochMilli(nowMs).atZone(zone);
                ZonedDateTime today = now.with(LocalTime.parse(text.indexOf(':') == 1 ? "0" + text : text));
                return (today.isAfter(now) ? today.minusDays(1) : today).toInstant().toEpochMilli();
            }
            String whole = text.length() == "2026-11-01".length() ? text + "T00:00" : text.replace(' ', 'T');
            return Instant.from(DateTimeFormatter.ISO_DATE_TIME.withZone(zone).parse(whole)).toEpochMilli();
        } catch (DateTimeParseException | ArithmeticException _) {
            return -1;
        }
    }

    private static Path data(Arguments given, Map<String, String> environment) {
        var places = new ArrayList<String>();
        Arguments node = NodeOptions.grammar("moldau history")
                .read(given.has("-c") ? List.of("-c", given.get("-c", "")) : List.of());
        if (given.has("--data")) places.add(given.get("--data", ""));
        else if (NodeOptions.serviceFile(node, environment) instanceof String service) {
            places.add(NodeOptions.read(node, service, environment).metadataLogDir());
        } else if (NodeOptions.isDevelopment(given, environment)) {
            places.addAll(NodeFolders.DATA);
            new LocalCluster(Path.of(LocalCluster.FOLDER)).nodes().forEach(each -> places.add(each.data().toString()));
        } else {
            places.add(NodeOptions.read(node, environment).metadataLogDir());
        }
        for (String each : places) {
            Path file = Path.of(each, NodeHistory.FILE);
            if (Files.isReadable(file)) return Path.of(each);
            if (Files.notExists(file) || Files.isRegularFile(Path.of(each))) continue;
            throw Failure.of(Exit.DENIED, "M-2031 NOT_PERMITTED", "you have no permission to read " + file)
                    .hint("as its owner", "run the same command with sudo");
        }
        throw Failure.of(Exit.NOT_FOUND, "M-2060 NO_HISTORY", "there is no " + NodeHistory.FILE + " in "
                + String.join(", ", places) + ": a node with a web console creates it ten seconds after it starts")
                .hint("another node", "add -c server.properties, or --data DIR")
                .hint("from elsewhere", "open the History page of the node's web console");
    }

    private Failure nothing(Measured of, Path data, long fromMs, long toMs) {
        return Failure.of(Exit.NOT_FOUND, "M-2060 NO_HISTORY", "the node in " + data + " has no history of " + name(of)
                + " from " + text(fromMs) + " to " + text(toMs) + " " + zone())
                .hint("show everything", "moldau history --for 31d");
    }

    private static String name(Measured of) {
        return of == Measured.NODE ? "itself" : word(of.kind()) + " " + of.name();
    }

    private static String word(Measured.Kind kind) {
        return kind.name().toLowerCase(Locale.ROOT);
    }

    private void course(Measured of, Path data, NodeHistory.TimeSeries course) {
        if (isJson) {
            for (HistorySample each : course.samples()) {
                JsonObject row = new JsonObject().with("at", Instant.ofEpochMilli(each.atMs()).toString())
                        .with("stepMs", course.stepMs());
                json(row, each, of);
            }
            return;
        }
        out.println("History of the node in " + data + ", in steps of " + Amounts.span(course.stepMs())
                + ". Rates are averages, other values are the worst, and - means not measured.\n");
        Table table = table("FROM (" + zone() + ")", of.kind());
        for (HistorySample each : course.samples()) row(table, text(each.atMs()), each, of);
        table.print(out);
    }

    private void busiest(HistorySample all, Measured.Kind kind, int lines) {
        List<Measured> rows = all.all(kind).stream().limit(lines).toList();
        if (isJson) rows.forEach(each -> json(new JsonObject(), all, each));
        if (isJson || rows.isEmpty()) return;
        Table table = table(kind.name(), kind);
        for (Measured each : rows) row(table, each.name(), all, each);
        out.println();
        table.print(out);
    }

    private void json(JsonObject row, HistorySample sample, Measured of) {
        if (of.kind() != Measured.Kind.NODE) row.with(word(of.kind()), of.name());
        for (Measure each : of.kind().measures()) {
            double value = sample.get(of, each);
            row.with(each.key(), Double.isNaN(value) ? null : new BigDecimal(value, new MathContext(4)));
        }
        out.println(row);
    }

    private static Table table(String first, Measured.Kind kind) {
        return new Table(Stream.concat(Stream.of(first), kind.measures().stream().map(each -> switch (each) {
            case RECORDS_IN -> "RECORDS/S";
            case BYTES_IN -> "WRITTEN/S";
            case BYTES_OUT, RECORDS_READ -> "READ/S";
            case WRITE_MS -> "WRITE P99";
            case READ_MS -> "READ P99";
            case SIZE -> "SIZE";
            case DISK_FREE -> "FREE";
            case MISSING -> "MISS A COPY";
            case LAG -> "LAG";
            case BEHIND_MS -> "BEHIND";
        })).toArray(String[]::new));
    }

    private static void row(Table table, String first, HistorySample sample, Measured of) {
        table.row(Stream.concat(Stream.of(first),
                of.kind().measures().stream().map(each -> text(each, sample.get(of, each)))).toArray());
    }

    private static String text(Measure measure, double value) {
        if (Double.isNaN(value)) return "-";
        return switch (measure) {
            case RECORDS_IN, RECORDS_READ ->
                    String.format(Locale.ROOT, value > 0 && value < 10 ? "%.1f" : "%,.0f", value);
            case LAG, MISSING -> String.format(Locale.ROOT, "%,.0f", value);
            case BYTES_IN, BYTES_OUT, SIZE, DISK_FREE -> ProgressLine.size(Math.round(value));
            case WRITE_MS, READ_MS -> String.format(Locale.ROOT, "%.1f ms", value);
            case BEHIND_MS -> Amounts.span(Math.round(value));
        };
    }

    private String text(long ms) {
        return TIME.format(Instant.ofEpochMilli(ms).atZone(zone));
    }

    private String zone() {
        return zone.normalized().equals(ZoneOffset.UTC) ? "UTC" : zone.getId();
    }
}
