package moldau.cli.topic;

import java.io.File;
import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.IntConsumer;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import moldau.base.failure.Exit;
import moldau.base.failure.Failure;
import moldau.cli.options.Arguments;
import moldau.cli.options.Grammar;
import moldau.cli.session.ClusterClients;
import moldau.cli.session.Session;
import moldau.cli.terminal.Lines;
import moldau.cli.terminal.ProgressLine;
import moldau.cli.terminal.Terminal;
import moldau.cli.terminal.Waiting;
import moldau.client.Event;
import moldau.client.Producer;
import moldau.records.csv.CsvOptions;
import moldau.records.input.JsonOptions;

/// `moldau produce TOPIC [file...]`: each line becomes an event.
public final class Produce {
    private Produce() {}

    public static int run(Terminal terminal, List<String> words) {
        Grammar grammar = PlacingProducer.addTo(Session.grammar(
                "moldau produce TOPIC [-k key] [-H name=value] [-f '%k %v\\n']"
                        + " [-D delimiter | --whole | --json | --json-values | --csv] [--encode] [file...]")
                .value("-k,--key", "key", "the key of every record")
                .value("-H,--header", "name=value", "add this header to every record; can be repeated")
                .value("-p,--partition", "number", "the partition to write to (default: chosen by the key)")
                .value("-f,--format", "format",
                        "the format of an input line, made of %k %v %p %d %h, {hex} and {base64}")
                .value("-D,--delimiter", "text",
                        "the text that ends a record, such as ';' or '\\0' (default: a line break)")
                .flag("--whole", "send each file, or the whole input, as one record")
                .flag("--json", "read whole records as JSON, in the format of consume -o json or kcat -J")
                .choice("-z,--compression", "none|gzip|snappy|lz4|zstd", "the compression codec")
                .choice("--acks", "all|-1|1|0", "the acknowledgements to wait for (default: all)"));
        Arguments given = Session.read(terminal, ImportArguments.addTo(Encodings.addTo(grammar)), words);
        if (given == null) return Exit.OK;
        if (given.words().isEmpty()) throw given.grammar().misused("a topic is required");
        String topic = given.words().getFirst();
        return Session.run(terminal, given, topic, cluster -> {
            long count = produce(terminal, given, cluster, topic);
            if (terminal.errIsPerson() && (count == 0 || !given.has("--csv") && !ImportArguments.isJson(given))) {
                terminal.err().println("% " + count + (count == 1 ? " record" : " records") + " to " + topic);
            }
            return Exit.OK;
        });
    }

    private static long produce(Terminal terminal, Arguments given, ClusterClients cluster, String topic) {
        var options = new RecordOptions(given, topic);
        CsvOptions csv = ImportArguments.csv(given);
        JsonOptions json = ImportArguments.json(given);
        Parting parting = Parting.of(given);
        List<String> files = given.words().subList(1, given.words().size());
        long bytes = bytes(files);
        Encodings encodings = Encodings.of(terminal, given, cluster, topic);
        Map<String, String> settings = settings(given);
        cluster.awaitTopic(topic);
        Batching.prefer(cluster, topic, bytes);
        try (var opened = new InputFiles(terminal); Producer producer = cluster.producer(settings);
                Waiting _ = Waiting.tell(terminal, producer::waitingFor)) {
            Supplier<TopicRules> rules =
                    () -> TopicRules.of(cluster, topic, settings, notice -> terminal.err().println("% " + notice));
            var placing = new PlacingProducer(terminal, given, cluster, producer);
            LineEvents lines = LineEvents.of(terminal, options, encodings, parting, placing);
            var inputs = new ImportInputs(given, csv, json, opened, lines);
            List<String> names = files.isEmpty() ? Collections.singletonList(null) : files;
            inputs.refuseCuts(files);
            if (inputs.isImport(names)) {
                TopicRules known = rules.get();
                var progress = new ImportProgress(terminal, cluster, topic, known, placing::mayBeCopy);
                var all = new RecordImport(terminal, topic, known, progress);
                try (var encoded = new EncodedRows()) {
                    UnaryOperator<RecordImport.Input> kept = encodings.value() == null ? it -> it : encoded::keeping;
                    for (String each : names) inputs.open(each).map(kept).ifPresent(all::check);
                    lines.carried().finish();
                    return all.send(placing);
                }
            }
            var pump = new Pump(placing, lines, rules);
            if (files.isEmpty()) {
                pump.send(opened.standardInput(), null);
            } else {
                try (var progress = new ProgressLine(terminal, bytes)) {
                    var read = new AtomicLong();
                    for (String file : files) pump.send(file, done -> progress.at(read.addAndGet(done)));
                }
            }
            placing.finish();
            return pump.deliveries.count();
        }
    }

    /// Of all files.
    ///
    /// @throws Failure if one cannot be read: that is to be known before anything of the others is written
    private static long bytes(List<String> files) {
        long sum = 0;
        for (String each : files) {
            var file = new File(each);
            if (!file.exists()) throw Failure.of(Exit.NOT_FOUND, "M-2003 NO_SUCH_FILE", each + " does not exist");
            if (file.isDirectory() || !file.canRead()) {
                throw InputFiles.unreadable(each, file.isDirectory() ? "it is a directory" : "permission denied");
            }
            sum += file.length();
        }
        return sum;
    }

    /// Sends what inputs hold, one after the other, as it comes.
    private static final class Pump {
        private final PlacingProducer producer;
        private final LineEvents events;
        private final Parting parting;
        private final Supplier<TopicRules> lookup;
        private final Deliveries deliveries;
        /// Null until a record has a timestamp of its own.
        private TopicRules rules;

        Pump(PlacingProducer producer, LineEvents events, Supplier<TopicRules> lookup) {
            this.producer = producer;
            this.deliveries = producer.deliveries();
            this.events = events;
            this.parting = events.parting();
            this.lookup = lookup;
        }

        void send(String file, IntConsumer read) {
            try (InputStream in = Files.newInputStream(Path.of(file))) {
                send(new FilterInputStream(in) {
                    @Override
                    public int read(byte[] into, int from, int length) throws IOException {
                        int came = super.read(into, from, length);
                        read.accept(Math.max(0, came));
                        return came;
                    }
                }, file);
            } catch (IOException e) {
                throw withProgress(InputFiles.unreadable(file, e), file, 0);
            }
        }

        /// @param file null for the input of the command
        void send(InputStream in, String file) {
            Lines lines = parting.lines(in);
            long number = 1;
            try {
                for (byte[] line; (line = lines.next()) != null; number++) {
                    if (number == 1) events.checkStart(line, lines, file);
                    RecordImport.Row row = events.of(line, number);
                    if (row != null) {
                        checkTime(row.encoded().timestampMs(), number);
                        producer.send(row.encoded(), file, number);
                    }
                    if (lines.mayWait()) producer.flush();
                    deliveries.check();
                }
            } catch (Failure bad) {
                throw withProgress(bad, file, number);
            }
            producer.flush();
            deliveries.check();
        }

        private void checkTime(long timestampMs, long line) {
            if (timestampMs == Event.NOW) return;
            if (rules == null) rules = lookup.get();
            rules.checkTime(timestampMs, line);
        }

        /// Who mends the input and tries again must know what not to send twice.
        ///
        /// @param number of the line that was not sent; 0 if no line is at fault
        private Failure withProgress(Failure bad, String file, long number) {
            producer.flush();
            deliveries.check();
            if (file != null && number > 0) bad.hint("in", file);
            long count = deliveries.count();
            if (count == 0) return bad.hint("written", "nothing");
            bad.hint("written", count + (count == 1 ? " record" : " records") + " before this error, none after it");
            if (number == 0 || parting.delimiter() != null) return bad;
            return bad.hint("after fixing it", "send only the rest, for example with tail -n +" + number);
        }
    }

    private static Map<String, String> settings(Arguments given) {
        var chosen = new HashMap<String, String>();
        Session.choose(chosen, given, "--compression", "compression.type", given.get("--compression", ""));
        Session.choose(chosen, given, "--acks", "acks", given.get("--acks", ""));
        return chosen;
    }
}
