package moldau.cli.topic;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import moldau.cli.csv.CsvFile;
import moldau.cli.csv.CsvOptions;
import moldau.cli.terminal.Exit;
import moldau.cli.terminal.Failure;
import moldau.cli.terminal.Terminal;
import moldau.client.Event;
import moldau.client.Producer;

/// `moldau produce --csv`. All rows of all files are converted once before any is sent, so that a file with an error
/// writes nothing and can be sent again when it is fixed.
final class CsvImport implements AutoCloseable {
    /// @param name null for standard input
    private record Source(String name, CsvFile file, long rows) {}

    private final Terminal terminal;
    private final CsvOptions options;
    private final Encodings encodings;
    private final UnaryOperator<Event> completion;
    private final String topic;
    private final List<Source> sources = new ArrayList<>();
    private final List<Path> copies = new ArrayList<>();
    private long recordCount;

    /// @param completion adds what the command line says about every record
    CsvImport(Terminal terminal, CsvOptions options, Encodings encodings, String topic,
            UnaryOperator<Event> completion) {
        this.terminal = terminal;
        this.options = options;
        this.encodings = encodings;
        this.topic = topic;
        this.completion = completion;
    }

    /// @param name of a file; null for standard input
    void check(String name, TopicRules rules) {
        try {
            CsvFile file = CsvFile.open(rereadable(name), options,
                    encodings.value() == null ? Map.of() : encodings.value().fields(),
                    notice -> terminal.err().println("% " + (name == null ? "" : name + ": ") + notice));
            if (file == null) return;
            long before = recordCount;
            file.forEach(entry -> {
                recordCount++;
                rules.check(event(entry), entry.line());
            });
            sources.add(new Source(name, file, recordCount - before));
        } catch (IOException e) {
            throw unreadable(name, e).hint("written", "nothing");
        } catch (Failure bad) {
            if (name != null) bad.hint("in", name);
            throw bad.hint("written", "nothing");
        }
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

    /// Sends what was checked, and says how each file was read.
    ///
    /// @return the number of records
    long send(Producer producer) {
        var deliveries = new Deliveries();
        try {
            send(producer, deliveries);
            for (Source each : sources) {
                terminal.err().println("% " + (each.name == null ? "" : each.name + ": ") + each.rows
                        + (each.rows == 1 ? " row" : " rows") + " to " + topic + "; " + each.file.reading());
            }
            return deliveries.count();
        } catch (RuntimeException e) {
            terminal.err().println("% the import stopped after " + deliveries.written() + " of " + recordCount
                    + " records were acknowledged; those stay in the topic, and more may have been written");
            throw e;
        }
    }

    private void send(Producer producer, Deliveries deliveries) {
        for (Source source : sources) {
            try {
                source.file.forEach(entry -> {
                    deliveries.watch(producer.send(event(entry)), source.name, entry.line());
                    deliveries.check();
                });
            } catch (IOException e) {
                throw unreadable(source.name, e);
            }
        }
        producer.flush();
        deliveries.check();
    }

    private Event event(CsvFile.Entry entry) {
        var event = new Event(topic, Event.ANY, entry.timestampMs(), bytes(entry.key()), bytes(entry.value()),
                List.of());
        return encodings.apply(completion.apply(event), entry.line());
    }

    private static byte[] bytes(String text) {
        return text == null ? null : text.getBytes(StandardCharsets.UTF_8);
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
