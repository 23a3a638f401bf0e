package moldau.cli.topic;

import java.io.File;
import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.IntConsumer;
import java.util.function.ObjLongConsumer;
import java.util.function.Supplier;
import moldau.cli.csv.CsvOptions;
import moldau.cli.options.Arguments;
import moldau.cli.session.ClusterClients;
import moldau.cli.session.Session;
import moldau.cli.terminal.Exit;
import moldau.cli.terminal.Failure;
import moldau.cli.terminal.Lines;
import moldau.cli.terminal.ProgressLine;
import moldau.cli.terminal.Terminal;
import moldau.cli.terminal.Waiting;
import moldau.client.Event;
import moldau.client.Producer;
import moldau.wire.batch.Header;

/// `moldau produce TOPIC [file...]`: each line becomes an event.
public final class Produce {
    /// Files come faster than keys are pressed: four times the default.
    private static final String BATCH_BYTES = "65536";

    private Produce() {}

    public static int run(Terminal terminal, List<String> words) {
        Arguments given = Session.read(terminal, CsvOptions.addTo(Encodings.addTo(Session.grammar(
                "moldau produce TOPIC [-k key] [-H name=value] [-f '%k %v\\n']"
                        + " [-D delimiter | --whole | --json | --csv] [--encode] [file...]")
                .value("-k,--key", "key", "the key of every record")
                .value("-H,--header", "name=value", "add this header to every record; can be repeated")
                .value("-p,--partition", "number", "the partition to write to (default: chosen by the key)")
                .value("-f,--format", "format",
                        "the format of an input line, made of %k %v %p %d %h, {hex} and {base64}")
                .value("-D,--delimiter", "text",
                        "the text that ends a record, such as ';' or '\\0' (default: a line break)")
                .flag("--whole", "send each file, or the whole input, as one record")
                .flag("--json", "read each line as JSON, in the format of consume -o json")
                .choice("-z,--compression", "none|gzip|snappy|lz4|zstd", "the compression codec")
                .choice("--acks", "all|-1|1|0", "the acknowledgements to wait for (default: all)"))), words);
        if (given == null) return Exit.OK;
        if (given.words().isEmpty()) throw given.grammar().misused("a topic is required");
        String topic = given.words().getFirst();
        return Session.run(terminal, given, topic, cluster -> {
            long count = produce(terminal, given, cluster, topic);
            if (terminal.errIsPerson() && (count == 0 || !given.has("--csv"))) {
                terminal.err().println("% " + count + (count == 1 ? " record" : " records") + " to " + topic);
            }
            return Exit.OK;
        });
    }

    private static long produce(Terminal terminal, Arguments given, ClusterClients cluster, String topic) {
        var events = new Events(given, topic);
        CsvOptions csv = CsvOptions.of(given);
        Parting parting = Parting.of(given);
        List<String> files = given.words().subList(1, given.words().size());
        long bytes = bytes(files);
        Encodings encodings = Encodings.of(terminal, given, cluster, topic);
        Map<String, String> settings = settings(given);
        cluster.prefer("batch.size", BATCH_BYTES);
        cluster.awaitTopic(topic);
        try (Producer producer = cluster.producer(settings);
                Waiting _ = Waiting.tell(terminal, producer::waitingFor)) {
            Supplier<TopicRules> rules =
                    () -> TopicRules.of(cluster, topic, settings, notice -> terminal.err().println("% " + notice));
            var lines = new LineEvents(events, encodings, parting);
            // Lines that must be JSON can be refused one by one, so their files are checked as a whole.
            boolean areJsonFiles = (events.isJson || encodings.value() != null) && !files.isEmpty()
                    && files.stream().allMatch(each -> Files.isRegularFile(Path.of(each)));
            if (csv != null || areJsonFiles) {
                TopicRules known = rules.get();
                var all = new RecordImport(terminal, topic, known, new ImportProgress(terminal, cluster, topic, known));
                try (var tables = new CsvInputs(terminal, csv, encodings, topic, events::completed)) {
                    if (files.isEmpty()) tables.open(null).ifPresent(all::check);
                    for (String file : files) {
                        if (csv == null) all.check(new LinesFile(file, lines));
                        else tables.open(file).ifPresent(all::check);
                    }
                    return all.send(producer);
                }
            }
            var pump = new Pump(producer, lines, new RetentionWarning(terminal, rules));
            if (files.isEmpty()) {
                pump.send(terminal.in(), null);
            } else {
                try (var progress = new ProgressLine(terminal, bytes)) {
                    var read = new AtomicLong();
                    for (String file : files) pump.send(file, done -> progress.at(read.addAndGet(done)));
                }
            }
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
                throw unreadable(each, file.isDirectory() ? "it is a directory" : "permission denied");
            }
            sum += file.length();
        }
        return sum;
    }

    private static Failure unreadable(String file, String why) {
        return Failure.of(Exit.FAILED, "M-2004 UNREADABLE_FILE", file + " cannot be read: " + why);
    }

    /// Makes the records of an input's lines.
    private record LineEvents(Events events, Encodings encodings, Parting parting) {
        /// @return null for a blank line that cannot be a record, such as editors leave at the end of a file
        RecordImport.Row of(byte[] read, long number) {
            byte[] line = number == 1 && !parting.isWhole() ? withoutMark(read) : read;
            boolean isBlank = isBlank(line);
            if (isBlank && events.isJson) return null;
            try {
                Event event = events.of(line, number);
                return new RecordImport.Row(event, encodings.apply(event, number));
            } catch (Failure misfit) {
                if (!parting.isWhole() && isBlank) return null;
                throw misfit;
            }
        }
    }

    private record LinesFile(String name, LineEvents events) implements RecordImport.Input {
        @Override
        public void forEach(ObjLongConsumer<RecordImport.Row> taker) {
            try (InputStream in = Files.newInputStream(Path.of(name))) {
                Lines lines = events.parting.lines(in);
                long number = 1;
                for (byte[] line; (line = lines.next()) != null; number++) {
                    RecordImport.Row row = events.of(line, number);
                    if (row != null) taker.accept(row, number);
                }
            } catch (IOException e) {
                throw unreadable(name, e.getMessage());
            }
        }

        @Override
        public String reading() {
            return null;
        }
    }

    /// Sends what inputs hold, one after the other, as it comes.
    private static final class Pump {
        private final Producer producer;
        private final LineEvents events;
        private final Parting parting;
        private final RetentionWarning retention;
        private final Deliveries deliveries = new Deliveries();

        Pump(Producer producer, LineEvents events, RetentionWarning retention) {
            this.producer = producer;
            this.events = events;
            this.parting = events.parting;
            this.retention = retention;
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
                throw withProgress(unreadable(file, e.getMessage()), file, 0);
            }
        }

        /// @param file null for the input of the command
        void send(InputStream in, String file) {
            Lines lines = parting.lines(in);
            long number = 1;
            try {
                for (byte[] line; (line = lines.next()) != null; number++) {
                    RecordImport.Row row = events.of(line, number);
                    if (row != null) {
                        retention.check(row.encoded(), number);
                        deliveries.watch(producer.send(row.encoded()), file, number);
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

    private static boolean isBlank(byte[] line) {
        for (byte each : line) if (each != ' ' && each != '\t' && each != '\r') return false;
        return true;
    }

    /// A text's byte-order mark is no part of its first line.
    private static byte[] withoutMark(byte[] line) {
        boolean isWide = line.length >= 4 && (line[0] == (byte) 0xff && line[1] == (byte) 0xfe && line[3] == 0
                || line[0] == (byte) 0xfe && line[1] == (byte) 0xff && line[2] == 0);
        if (isWide) {
            throw Failure.of(Exit.FAILED, "M-2017 INPUT_DOES_NOT_FIT", "the input is encoded as UTF-16")
                    .hint("convert it to UTF-8", "iconv -f UTF-16 -t UTF-8");
        }
        boolean isMarked = line.length >= 3 && line[0] == (byte) 0xef && line[1] == (byte) 0xbb
                && line[2] == (byte) 0xbf;
        return isMarked ? Arrays.copyOfRange(line, 3, line.length) : line;
    }

    private static Map<String, String> settings(Arguments given) {
        var chosen = new HashMap<String, String>();
        Session.choose(chosen, given, "--compression", "compression.type", given.get("--compression", ""));
        Session.choose(chosen, given, "--acks", "acks", given.get("--acks", ""));
        return chosen;
    }

    /// What lines mean.
    private static final class Events {
        private final String topic;
        private final byte[] key;
        private final List<Header> headers = new ArrayList<>();
        private final int partition;
        private final Cutting format;
        private final boolean isJson;
        private final boolean emptyIsNull;

        Events(Arguments given, String topic) {
            this.topic = topic;
            String text = given.get("--key", null);
            key = text == null ? null : text.getBytes(StandardCharsets.UTF_8);
            for (String each : given.all("--header")) {
                int at = each.indexOf('=') > 0 ? each.indexOf('=') : each.indexOf(':');
                if (at <= 0) throw given.grammar().misused("--header needs name=value, not '" + each + "'");
                headers.add(Header.of(each.substring(0, at), each.substring(at + 1)));
            }
            partition = given.integer("--partition", Event.ANY, 0);
            Format wanted = given.has("--format") ? Format.parse(given.get("--format", ""), given.grammar()) : null;
            format = wanted == null ? null : new Cutting(wanted, given.grammar());
            check(given);
            isJson = given.has("--json");
            emptyIsNull = given.has("--tombstone");
        }

        /// What would have to be passed over is not taken.
        private void check(Arguments given) {
            for (String each : List.of("--format", "--key", "--header", "--tombstone")) given.exclude("--json", each);
            for (String each : List.of("--json", "--whole", "--delimiter", "--format")) given.exclude("--csv", each);
            given.exclude("--key", "--key-column");
            if (format == null) return;
            if (format.has('k')) given.exclude("--key", "--format");
            if (format.has('p')) given.exclude("--partition", "--format");
        }

        /// A record of a CSV file, with the partition, key and headers that the command line gives to all records.
        Event completed(Event row) {
            var all = new ArrayList<>(row.headers());
            all.addAll(headers);
            return new Event(topic, partition, row.timestampMs(), key == null ? row.key() : key, row.value(), all);
        }

        Event of(byte[] line, long number) {
            if (isJson) return JsonEvents.read(topic, line, number, partition);
            byte[] value = emptyIsNull && line.length == 0 ? null : line;
            return format == null ? new Event(topic, partition, Event.NOW, key, value, headers) : cut(line, number);
        }

        private Event cut(byte[] line, long number) {
            Cutting.Parts parts;
            try {
                parts = format.of(line);
            } catch (Cutting.Misfit misfit) {
                throw Failure.of(Exit.FAILED, "M-2017 INPUT_DOES_NOT_FIT",
                        "line " + number + ": " + misfit.getMessage());
            }
            byte[] value = parts.value();
            if (emptyIsNull && value != null && value.length == 0) value = null;
            var all = new ArrayList<>(headers);
            all.addAll(parts.headers());
            return new Event(topic, partition == Event.ANY ? parts.partition() : partition, parts.timestampMs(),
                    parts.key() == null ? key : parts.key(), value, all);
        }
    }
}
