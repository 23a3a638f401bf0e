package moldau.cli.topic;

import java.util.List;
import java.util.function.BooleanSupplier;
import moldau.cli.options.Arguments;
import moldau.cli.terminal.Terminal;
import moldau.client.Received;
import moldau.records.condition.SearchBounds;

/// Prints the records that `moldau consume` reads: their values, by a format, as JSON or as CSV.
final class RecordPrinter implements RecordSink {
    /// The values of `-o` that name a layout, and not an offset.
    static final List<String> LAYOUTS = List.of("json", "csv");

    private final PrintBuffer out;
    private final Decoding decoding;
    /// At most one of these three is set.
    private final Format format;
    private final JsonPrinter json;
    private final CsvExport csv;
    private final boolean commits;

    RecordPrinter(Terminal terminal, Arguments given, Decoding decoding) {
        this.out = new PrintBuffer(terminal.out());
        this.decoding = decoding;
        format = given.has("--format") ? Format.parse(given.get("--format", ""), given.grammar()) : null;
        json = given.all("--output").contains("json") ? new JsonPrinter(out) : null;
        csv = given.all("--output").contains("csv") ? new CsvExport(out, terminal.err(), decoding::fieldsAgain,
                ImportArguments.names(given, "--columns"), given.has("--plain")) : null;
        commits = given.has("--group") || given.pairs("-X").containsKey("group.id");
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
        } else if (format != null) {
            format.print(out, printed.record());
        } else if (json != null) {
            json.print(printed);
        } else {
            byte[] value = printed.record().value();
            if (value != null) out.write(value);
            out.write('\n');
        }
        return true;
    }

    /// Prints a record that a share group accepts as soon as the terminal has been flushed.
    void printShared(Received record) {
        print(record);
        if (csv != null) csv.flush();
        out.passOn();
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
        try {
            if (csv != null && commits) csv.flush();
        } finally {
            out.flush();
        }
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
        try {
            if (csv != null) csv.finish();
        } finally {
            out.flush();
        }
        if (csv != null) csv.tellCells(true);
        decoding.tellUnread();
    }
}
