package moldau.cli.topic;

import java.io.File;
import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.IntConsumer;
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
    private static final List<String> CODECS = List.of("none", "gzip", "snappy", "lz4", "zstd");
    private static final List<String> ACKS = List.of("all", "-1", "1", "0");
    /// Files come faster than keys are pressed: four times the default.
    private static final String BATCH_BYTES = "65536";

    private Produce() {}

    public static int run(Terminal terminal, List<String> words) {
        Arguments given = Session.read(terminal, Session.grammar(
                "moldau produce TOPIC [-k key] [-H name=value] [-f '%k %v\\n']"
                        + " [-D delimiter | --whole | --json] [file...]")
                .value("-k,--key", "key", "the key of every event")
                .value("-H,--header", "name=value", "a header of every event")
                .value("-p,--partition", "number", "the partition; by default the key decides")
                .value("-f,--format", "format", "how a line is made: %k %v %p %d %h, {hex}, {base64}")
                .value("-D,--delimiter", "text", "what ends an event instead of a line's end, such as ';' or '\\0'")
                .flag("--whole", "each file, or the input, is one event")
                .flag("--json", "each line is JSON, as consume -o json writes it")
                .flag("-Z,--tombstone", "an empty line is a null value")
                .value("-z,--compression", "codec", "none, gzip, snappy, lz4, zstd")
                .value("--acks", "all|1|0", "who has to have it, all by default"), words);
        if (given == null) return Exit.OK;
        if (given.words().isEmpty()) throw given.grammar().misused("needs a topic");
        String topic = given.words().getFirst();
        return Session.run(terminal, given, topic, cluster -> {
            long count = produce(terminal, given, cluster, topic);
            if (terminal.errIsPerson()) {
                terminal.err().println("% " + count + (count == 1 ? " event" : " events") + " to " + topic);
            }
            return Exit.OK;
        });
    }

    private static long produce(Terminal terminal, Arguments given, ClusterClients cluster, String topic) {
        var events = new Events(given, topic);
        Parting parting = Parting.of(given);
        List<String> files = given.words().subList(1, given.words().size());
        Map<String, String> settings = settings(given);
        cluster.awaitTopic(topic);
        try (Producer producer = cluster.producer(settings);
                Waiting _ = Waiting.tell(terminal, producer::waitingFor)) {
            if (files.isEmpty()) return pump(producer, events, parting, terminal.in());
            long count = 0;
            try (var progress = new ProgressLine(terminal, bytes(files))) {
                var read = new AtomicLong();
                for (String file : files) count += pump(producer, events, parting, file, done ->
                        progress.at(read.addAndGet(done)));
            }
            return count;
        }
    }

    /// Of all files; what is none is found when its turn comes.
    private static long bytes(List<String> files) {
        long sum = 0;
        for (String each : files) sum += new File(each).length();
        return sum;
    }

    private static long pump(
            Producer producer, Events events, Parting parting, String file, IntConsumer read) {
        try (InputStream in = Files.newInputStream(Path.of(file))) {
            return pump(producer, events, parting, new FilterInputStream(in) {
                @Override
                public int read(byte[] into, int from, int count) throws IOException {
                    int came = super.read(into, from, count);
                    read.accept(Math.max(0, came));
                    return came;
                }
            });
        } catch (NoSuchFileException e) {
            throw Failure.of(Exit.NOT_FOUND, "M-2003 NO_SUCH_FILE", file + " does not exist");
        } catch (IOException e) {
            throw Failure.of(Exit.FAILED, "M-2004 UNREADABLE_FILE", file + " cannot be read: " + e.getMessage());
        }
    }

    private static long pump(Producer producer, Events events, Parting parting, InputStream in) {
        Lines lines = parting.lines(in);
        var deliveries = new Deliveries();
        long count = 0;
        for (byte[] line; (line = lines.next()) != null; ) {
            if (++count == 1 && !parting.isWhole()) line = withoutMark(line);
            deliveries.watch(producer.send(events.of(line, count)));
            if (lines.mayWait()) producer.flush();
            deliveries.check();
        }
        producer.flush();
        deliveries.check();
        return count;
    }

    /// A text's byte-order mark is no part of its first line.
    private static byte[] withoutMark(byte[] line) {
        boolean isWide = line.length >= 4 && (line[0] == (byte) 0xff && line[1] == (byte) 0xfe && line[3] == 0
                || line[0] == (byte) 0xfe && line[1] == (byte) 0xff && line[2] == 0);
        if (isWide) {
            throw Failure.of(Exit.FAILED, "M-2017 INPUT_DOES_NOT_FIT", "the input is text in UTF-16")
                    .hint("turn it into UTF-8", "iconv -f UTF-16 -t UTF-8");
        }
        boolean isMarked = line.length >= 3 && line[0] == (byte) 0xef && line[1] == (byte) 0xbb
                && line[2] == (byte) 0xbf;
        return isMarked ? Arrays.copyOfRange(line, 3, line.length) : line;
    }

    private static Map<String, String> settings(Arguments given) {
        String codec = given.get("--compression", "none");
        if (!CODECS.contains(codec)) {
            throw given.grammar().misused("--compression is one of " + String.join(", ", CODECS));
        }
        String acks = given.get("--acks", "all");
        if (!ACKS.contains(acks)) throw given.grammar().misused("--acks is one of " + String.join(", ", ACKS));
        return Map.of("compression.type", codec, "acks", acks, "batch.size", BATCH_BYTES);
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
            if (format == null) return;
            if (format.has('k')) given.exclude("--key", "--format");
            if (format.has('p')) given.exclude("--partition", "--format");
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
