package moldau.cli.topic;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.ObjLongConsumer;
import java.util.function.UnaryOperator;
import moldau.cli.csv.CsvFile;
import moldau.cli.csv.CsvOptions;
import moldau.cli.terminal.Exit;
import moldau.cli.terminal.Failure;
import moldau.cli.terminal.Terminal;
import moldau.client.Event;
import moldau.wire.batch.SchemaMark;

/// The inputs of `moldau produce --csv`, and the temporary files that they need.
final class CsvInputs implements AutoCloseable {
    private final Terminal terminal;
    private final CsvOptions options;
    private final Encodings encodings;
    private final UnaryOperator<Event> completion;
    private final String topic;
    private final List<Path> copies = new ArrayList<>();

    /// @param completion adds what the command line says about every record
    CsvInputs(Terminal terminal, CsvOptions options, Encodings encodings, String topic,
            UnaryOperator<Event> completion) {
        this.terminal = terminal;
        this.options = options;
        this.encodings = encodings;
        this.topic = topic;
        this.completion = completion;
    }

    /// @param name of a file; null for standard input
    /// @return empty if it has no rows
    Optional<RecordImport.Input> open(String name) {
        try {
            CsvFile file = CsvFile.open(rereadable(name), options,
                    encodings.value() == null ? Map.of() : encodings.value().fields(),
                    notice -> terminal.err().println("% " + (name == null ? "" : name + ": ") + notice));
            if (file != null && file.hasExportedKeys() && encodings.skipsKeySchema().getAsBoolean()) throw plainKeys();
            return Optional.ofNullable(file).map(it -> new Rows(name, it));
        } catch (IOException e) {
            throw RecordImport.unwritten(unreadable(name, e), null);
        } catch (Failure bad) {
            throw RecordImport.unwritten(bad, name);
        }
    }

    /// As text, a key would go to another partition, replace nothing in a compacted topic, and fail its deserializer.
    private Failure plainKeys() {
        return Failure.of(Exit.FAILED, "M-2017 INPUT_DOES_NOT_FIT",
                        "an export has its keys decoded, and the topic has a schema for keys")
                .hint("to serialize them again", "--key-schema " + SchemaMark.KEY.subject(topic))
                .hint("to send them as text", "--schema " + SchemaMark.VALUE.subject(topic) + " in place of --encode");
    }

    /// A pipe can be read only once, so it is copied to a temporary file that only this user can read.
    private Path rereadable(String name) throws IOException {
        if (name != null && Files.isRegularFile(Path.of(name))) return Path.of(name);
        if (name == null) return copy(terminal.in());
        try (InputStream in = Files.newInputStream(Path.of(name))) {
            return copy(in);
        }
    }

    private Path copy(InputStream in) {
        try {
            Path copy = Files.createTempFile("moldau-", ".csv");
            copy.toFile().deleteOnExit();
            copies.add(copy);
            try (OutputStream out = Files.newOutputStream(copy)) {
                in.transferTo(out);
            }
            return copy;
        } catch (IOException e) {
            throw Failure.of(Exit.FAILED, "M-2004 UNREADABLE_FILE", "the input cannot be copied to a temporary file in "
                    + System.getProperty("java.io.tmpdir") + ": " + e.getMessage())
                    .hint("to need no copy", "save the input as a file, and name that file");
        }
    }

    private final class Rows implements RecordImport.Input {
        private final String name;
        private final CsvFile file;

        Rows(String name, CsvFile file) {
            this.name = name;
            this.file = file;
        }

        @Override
        public String name() {
            return name;
        }

        @Override
        public void forEach(ObjLongConsumer<RecordImport.Row> taker) {
            try {
                file.forEach(row -> {
                    var event = new Event(topic, Event.ANY, row.timestampMs(), row.key(), row.value(), row.headers());
                    Event read = completion.apply(event);
                    taker.accept(new RecordImport.Row(read, encodings.apply(read, row.line())), row.line());
                });
            } catch (IOException e) {
                throw unreadable(name, e);
            }
        }

        @Override
        public String reading() {
            return file.reading();
        }
    }

    private static Failure unreadable(String name, IOException e) {
        return Failure.of(Exit.FAILED, "M-2004 UNREADABLE_FILE",
                (name == null ? "the input" : name) + " cannot be read: " + e.getMessage());
    }

    @Override
    public void close() {
        for (Path each : copies) {
            if (!each.toFile().delete()) terminal.err().println("% the temporary file " + each + " was not deleted");
        }
    }
}
