package moldau.cli.topic;

import java.io.PrintStream;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BooleanSupplier;
import moldau.cli.options.Arguments;
import moldau.cli.terminal.JsonObject;
import moldau.cli.terminal.Terminal;
import moldau.client.Received;
import moldau.records.condition.SearchBounds;
import moldau.wire.batch.Header;

/// Prints the records that `moldau consume` reads: their values, by a format, as JSON or as CSV.
final class RecordPrinter implements RecordSink {
    /// The values of `-o` that name a layout, and not an offset.
    static final List<String> LAYOUTS = List.of("json", "csv");

    private final PrintStream out;
    private final Decoding decoding;
    /// At most one of these three is set.
    private final Format format;
    private final boolean isJson;
    private final CsvExport csv;
    private final boolean commits;
    private final boolean isInShareGroup;

    RecordPrinter(Terminal terminal, Arguments given, Decoding decoding) {
        this.out = terminal.out();
        this.decoding = decoding;
        format = given.has("--format") ? Format.parse(given.get("--format", ""), given.grammar()) : null;
        isJson = given.all("--output").contains("json");
        csv = given.all("--output").contains("csv")
                ? new CsvExport(terminal, ImportArguments.names(given, "--columns"), given.has("--plain")) : null;
        commits = given.has("--group") || given.pairs("-X").containsKey("group.id");
        isInShareGroup = given.has("--share");
    }

    static void check(Arguments given) {
        List<String> layouts = LAYOUTS.stream().filter(given.all("--output")::contains).toList();
        if (layouts.size() > 1) throw given.grammar().misused("-o json and -o csv cannot be used together");
        if (given.has("--format") && !layouts.isEmpty()) {
            throw given.grammar().misused("-f and -o " + layouts.getFirst() + " cannot be used together");
        }
        for (String each : List.of("--columns", "--plain")) {
            if (given.has(each) && !layouts.contains("csv")) {
                throw given.grammar().misused(each + " has no effect without -o csv");
            }
        }
    }

    @Override
    public SearchBounds bounds() {
        return decoding.bounds();
    }

    /// A sink that prints nothing, and only gives the export the columns of its records.
    RecordSink columnFinder(Decoding own) {
        return record -> {
            Decoding.Printed printed = own.apply(record);
            if (printed != null) csv.widen(printed.fields());
            return printed != null;
        };
    }

    @Override
    public boolean print(Received record) {
        Decoding.Printed printed = decoding.apply(record);
        if (printed == null) return false;
        if (csv != null) {
            csv.print(printed.fields());
            // A share group accepts each record as soon as this returns.
            if (isInShareGroup) csv.flush();
        } else if (format != null) {
            format.print(out, printed.record());
        } else if (isJson) {
            out.println(json(printed));
        } else {
            byte[] value = printed.record().value();
            if (value != null) out.write(value, 0, value.length);
            out.println();
        }
        return true;
    }

    @Override
    public void flush(BooleanSupplier findsColumns) {
        if (csv != null && csv.isDue(commits)) {
            if (findsColumns.getAsBoolean()) csv.finish();
            else csv.flush();
        }
        out.flush();
    }

    @Override
    public void abandon() {
        if (csv != null && commits) csv.flush();
        out.flush();
        decoding.explain();
    }

    @Override
    public void pause() {
        if (csv != null) csv.flush();
        out.flush();
        if (csv != null) csv.tellCells(false);
        decoding.explain();
    }

    /// Called after the last record.
    void finish() {
        if (csv != null) csv.finish();
        out.flush();
        if (csv != null) csv.tellCells(true);
        decoding.tellUnread();
    }

    private static JsonObject json(Decoding.Printed printed) {
        Received record = printed.record();
        JsonObject json = new JsonObject().with("topic", record.topic()).with("partition", record.partition())
                .with("offset", record.offset()).with("timestamp", record.timestampMs());
        if (printed.isKeyJson()) json.withJson("key", Format.text(record.key()));
        else JsonEvents.put(json, "key", record.key());
        if (printed.isValueJson()) json.withJson("value", Format.text(record.value()));
        else JsonEvents.put(json, "value", record.value());
        if (!record.headers().isEmpty()) {
            var headers = new ArrayList<JsonObject>();
            for (Header each : record.headers()) {
                JsonObject header = new JsonObject().with("key", each.key());
                JsonEvents.put(header, "value", each.valueBytes());
                headers.add(header);
            }
            json.with("headers", headers);
        }
        return json;
    }
}
