package moldau.cli.topic;

import java.io.PrintStream;
import java.util.ArrayList;
import java.util.List;
import moldau.cli.json.CsvArguments;
import moldau.cli.options.Arguments;
import moldau.cli.terminal.JsonObject;
import moldau.cli.terminal.Terminal;
import moldau.client.Received;
import moldau.records.condition.SearchBounds;
import moldau.wire.batch.Header;

/// Prints the records that `moldau consume` reads: their values, by a format, as JSON or as CSV.
final class RecordPrinter {
    /// The values of `-o` that name a layout, and not an offset.
    static final List<String> LAYOUTS = List.of("json", "csv");

    private final PrintStream out;
    private final Decoding decoding;
    /// At most one of these three is set.
    private final Format format;
    private final boolean isJson;
    private final CsvExport csv;
    private final boolean isInGroup;
    private final boolean isInShareGroup;

    RecordPrinter(Terminal terminal, Arguments given, Decoding decoding) {
        this.out = terminal.out();
        this.decoding = decoding;
        format = given.has("--format") ? Format.parse(given.get("--format", ""), given.grammar()) : null;
        isJson = given.all("--output").contains("json");
        csv = given.all("--output").contains("csv")
                ? new CsvExport(terminal, CsvArguments.names(given, "--columns"), given.has("--plain")) : null;
        isInGroup = given.has("--group");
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

    /// See [Decoding#bounds].
    SearchBounds bounds() {
        return decoding.bounds();
    }

    /// Prints a record, or returns false if `--where` filters it out.
    boolean print(Received record) {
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

    /// Called after the records of one poll. A group commits them with the next poll, so none may be held back.
    void flush() {
        if (csv != null && isInGroup) csv.flush();
        out.flush();
    }

    /// Called when no more records are coming for now.
    void pause() {
        if (csv != null) csv.flush();
        out.flush();
        if (csv != null) csv.tellCells(false);
        decoding.explain();
    }

    /// Called after the last record.
    void finish() {
        if (csv != null) csv.finish();
        pause();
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
                JsonEvents.put(header, "value", Format.copy(each.value()));
                headers.add(header);
            }
            json.with("headers", headers);
        }
        return json;
    }
}
