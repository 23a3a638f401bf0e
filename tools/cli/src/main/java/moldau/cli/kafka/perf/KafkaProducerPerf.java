package moldau.cli.kafka.perf;

import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import moldau.base.failure.Exit;
import moldau.base.failure.Failure;
import moldau.base.failure.InputLimit;
import moldau.base.os.WholeFile;
import moldau.cli.kafka.tool.Tool;
import moldau.cli.options.Arguments;
import moldau.cli.options.Grammar;
import moldau.cli.session.ClusterClients;
import moldau.cli.terminal.Terminal;
import moldau.cli.topic.Deliveries;
import moldau.client.Event;
import moldau.client.Producer;
import moldau.client.Refused;
import moldau.client.Unreachable;

/// `kafka-producer-perf-test.sh`: sends records as fast as asked and tells how long each took.
public final class KafkaProducerPerf {
    private static final int RECORD_BYTES_MAX = 1 << 30;
    private static final int TRANSACTION_MS = 3_000;
    private static final String TRANSACTIONAL_ID = "transactional.id";

    private final PrintStream out;
    private final Arguments given;
    private final long intervalMs;
    private final long warmup;
    private final Latencies all;
    private Latencies steady;
    private Latencies interval;

    private KafkaProducerPerf(PrintStream out, Arguments given) {
        this.out = out;
        this.given = given;
        this.intervalMs = given.number("--reporting-interval", 5000);
        this.warmup = given.number("--warmup-records", 0);
        this.all = new Latencies("", nowMs());
        this.interval = new Latencies("", nowMs());
    }

    private static Grammar grammar() {
        return new Grammar("kafka-producer-perf-test --topic TOPIC --num-records NUM-RECORDS"
                + " --throughput THROUGHPUT (--record-size RECORD-SIZE | --payload-file FILE | --payload-monotonic)")
                .connection("--bootstrap-server", "host:port,...", "the brokers to connect to")
                .value("--topic", "TOPIC", "the topic to write to")
                .value("--num-records", "NUM-RECORDS", "the number of records")
                .value("--throughput", "THROUGHPUT", "the records per second, or -1 for no limit")
                .value("--record-size", "RECORD-SIZE",
                        "the size in bytes of each record, which is filled with random letters")
                .value("--payload-file", "PAYLOAD-FILE", "pick records at random from this file")
                .value("--payload-delimiter", "PAYLOAD-DELIMITER",
                        "the text that separates records in --payload-file (default: a line break)")
                .flag("--payload-monotonic", "use an increasing number as each record's value")
                .value("--producer-props,--command-property", "key=value ...", "producer settings")
                .value("--producer.config,--command-config", "CONFIG-FILE", "a properties file with producer settings")
                .flag("--print-metrics", "accepted for compatibility, and ignored")
                .value("--transactional-id", "TRANSACTIONAL-ID", "write in transactions, with this transactional id")
                .value("--transaction-duration-ms", "TRANSACTION-DURATION",
                        "the length of each transaction (default: 3000)")
                .value("--warmup-records", "WARMUP-RECORDS",
                        "the number of first records to leave out of the steady-state results")
                .value("--reporting-interval", "INTERVAL-MS", "the time between reports (default: 5000)")
                .withHelp();
    }

    public static int run(Terminal terminal, List<String> words) {
        Arguments given = Tool.readAny(terminal, grammar(), words);
        if (given == null) return Exit.OK;
        check(given);
        deprecated(terminal.out(), words, "--producer-props", "--command-property");
        deprecated(terminal.out(), words, "--producer.config", "--command-config");
        Map<String, String> settings = settings(given);
        String at = given.get("--bootstrap-server", settings.getOrDefault("bootstrap.servers", ""));
        try (var cluster = new ClusterClients(at, settings)) {
            cluster.patient(terminal.err(), Tool.blockMs(settings)).awaitTopic(given.get("--topic", ""));
            try (Producer producer = cluster.producer(Map.of())) {
                new KafkaProducerPerf(terminal.out(), given).send(producer, settings.containsKey(TRANSACTIONAL_ID));
            }
            return Exit.OK;
        } catch (Refused | Unreachable e) {
            throw Failure.of(Exit.FAILED, "", Tool.words(e));
        } catch (IllegalArgumentException e) {
            throw Failure.usage(e.getMessage());
        }
    }

    private static void deprecated(PrintStream out, List<String> words, String old, String now) {
        if (words.stream().noneMatch(each -> each.equals(old) || each.startsWith(old + "="))) return;
        out.println("Option " + old + " has been deprecated and will be removed in a future version. Use "
                + now + " instead.");
    }

    private static void check(Arguments given) {
        for (String each : List.of("--topic", "--num-records", "--throughput")) {
            if (!given.has(each)) throw given.grammar().misused("argument " + each + " is required");
        }
        int payloads = 0;
        for (String each : List.of("--record-size", "--payload-file", "--payload-monotonic")) {
            if (given.has(each)) payloads++;
        }
        if (payloads != 1) {
            throw given.grammar().misused("one of --record-size, --payload-file, --payload-monotonic is required");
        }
        if (given.number("--transaction-duration-ms", 1) <= 0) {
            throw Failure.usage("--transaction-duration-ms should be greater than zero.");
        }
        long size = given.number("--record-size", 1);
        if (size <= 0 || size > RECORD_BYTES_MAX) throw Failure.usage("--record-size must be greater than zero.");
        if (given.number("--num-records", 0) <= 0) throw Failure.usage("--num-records must be greater than zero.");
        if (given.number("--reporting-interval", 1) <= 0) {
            throw Failure.usage("--reporting-interval must be greater than zero.");
        }
    }

    /// The file, then `key=value` words, which may follow one option in a row.
    private static Map<String, String> settings(Arguments given) {
        Map<String, String> settings = new HashMap<>(Tool.settings(given, "--command-config", "--command-property"));
        for (String each : given.words()) {
            int equals = each.indexOf('=');
            if (equals <= 0) throw given.grammar().misused("unrecognized arguments: '" + each + "'");
            settings.put(each.substring(0, equals), each.substring(equals + 1));
        }
        settings.putIfAbsent("client.id", "perf-producer-client");
        if (given.has("--transactional-id")) {
            settings.put(TRANSACTIONAL_ID, given.get("--transactional-id", ""));
        } else if (given.has("--transaction-duration-ms")) {
            settings.putIfAbsent(TRANSACTIONAL_ID, "performance-producer-" + UUID.randomUUID());
        }
        return settings;
    }

    private void send(Producer producer, boolean isTransactional) {
        String topic = given.get("--topic", "");
        long count = given.number("--num-records", 0);
        long throughput = given.number("--throughput", -1);
        List<byte[]> payloads = payloads();
        byte[] letters = new byte[given.integer("--record-size", 0)];
        var random = new SplittableRandom(0);
        for (int i = 0; i < letters.length; i++) letters[i] = (byte) ('A' + random.nextInt(26));
        var deliveries = new Deliveries();
        if (warmup > 0) out.println("Warmup first " + warmup
                + " records. Steady state results will print after the complete test summary.");
        if (isTransactional) producer.initTransactions();
        long transactionMs = given.number("--transaction-duration-ms", TRANSACTION_MS);
        long beganNs = System.nanoTime();
        long committedMs = nowMs();
        for (long i = 0; i < count; i++) {
            byte[] value = given.has("--payload-monotonic") ? Long.toString(i).getBytes(StandardCharsets.UTF_8)
                    : payloads.isEmpty() ? letters : payloads.get(random.nextInt(payloads.size()));
            long number = i;
            long sentMs = nowMs();
            var sent = producer.send(Event.of(topic, null, value));
            sent.thenRun(() -> note(number, sentMs, value.length));
            deliveries.watch(sent);
            deliveries.check();
            if (isTransactional && (i + 1 == count || nowMs() - committedMs >= transactionMs)) {
                producer.commitTransaction();
                committedMs = nowMs();
            }
            if (throughput > 0) awaitTurn(beganNs, i + 1, throughput);
        }
        producer.flush();
        deliveries.check();
        printTotal();
    }

    private synchronized void printTotal() {
        all.printTotal(out, nowMs());
        if (steady != null) steady.printTotal(out, nowMs());
    }

    private static void awaitTurn(long beganNs, long sent, long throughput) {
        long dueNs = beganNs + (long) (sent * (double) TimeUnit.SECONDS.toNanos(1) / throughput);
        for (long left = dueNs - System.nanoTime(); left > 0; left = dueNs - System.nanoTime()) {
            LockSupport.parkNanos(left);
        }
    }

    private synchronized void note(long number, long sentMs, int size) {
        long now = nowMs();
        int latencyMs = (int) (now - sentMs);
        all.note(latencyMs, size);
        if (warmup > 0 && number >= warmup) {
            if (steady == null) {
                out.println("In steady state.");
                steady = new Latencies(" steady state", sentMs);
            }
            steady.note(latencyMs, size);
        }
        interval.note(latencyMs, size);
        if (now - interval.beganMs() < intervalMs) return;
        interval.printInterval(out, now);
        interval = new Latencies("", now);
    }

    private List<byte[]> payloads() {
        var payloads = new ArrayList<byte[]>();
        if (!given.has("--payload-file")) return payloads;
        Path file = Path.of(given.get("--payload-file", ""));
        out.println("Reading payloads from: " + file.toAbsolutePath());
        try {
            String delimiter = given.get("--payload-delimiter", "\n").replace("\\n", "\n");
            // Byte by byte: payloads are not changed, whatever they are written in.
            String text = new String(WholeFile.read(file, InputLimit.COMMAND_FILE), StandardCharsets.ISO_8859_1);
            String end = new String(delimiter.getBytes(StandardCharsets.UTF_8), StandardCharsets.ISO_8859_1);
            for (String each : text.split(end)) payloads.add(each.getBytes(StandardCharsets.ISO_8859_1));
        } catch (InputLimit.Exceeded e) {
            throw Failure.usage(InputLimit.COMMAND_FILE.refusal(file.toString()));
        } catch (IOException e) {
            payloads.clear();
        }
        if (payloads.isEmpty() || payloads.getFirst().length == 0 && payloads.size() == 1) {
            throw Failure.usage("File does not exist or empty file provided.");
        }
        out.println("Number of records read: " + payloads.size());
        return payloads;
    }

    private static long nowMs() {
        return TimeUnit.NANOSECONDS.toMillis(System.nanoTime());
    }
}
