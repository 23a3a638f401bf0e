package moldau.cli.kafka.perf;

import java.io.PrintStream;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ThreadLocalRandom;
import java.util.regex.Pattern;
import moldau.base.failure.Exit;
import moldau.base.failure.Failure;
import moldau.cli.kafka.tool.Tool;
import moldau.cli.options.Arguments;
import moldau.cli.options.Grammar;
import moldau.cli.session.ClusterClients;
import moldau.cli.terminal.Stopping;
import moldau.cli.terminal.Terminal;
import moldau.client.Consumer;
import moldau.client.RebalanceListener;
import moldau.client.Received;
import moldau.client.Refused;
import moldau.client.Unreachable;

/// `kafka-consumer-perf-test.sh`: reads records as a member of a group, and tells how fast they came.
public final class KafkaConsumerPerf {
    private static final Duration WAIT = Duration.ofMillis(100);
    private static final int GROUPS = 100_000;

    private KafkaConsumerPerf() {}

    private static Grammar grammar() {
        return Tool.grammar("kafka-consumer-perf-test.sh --bootstrap-server host:port --topic TOPIC --num-records n")
                .value("--topic", "topic", "the topic to read")
                .value("--include", "regex", "read all topics that match this regular expression")
                .value("--num-records", "count", "the number of records")
                .value("--messages", "count", "an older name of --num-records")
                .value("--group", "id", "the consumer group (default: a new group)")
                .flag("--from-latest", "start at the latest offset if the group has no committed offset")
                .value("--fetch-size", "bytes", "the bytes to fetch per partition and request (default: 1048576)")
                .value("--socket-buffer-size", "bytes", "the size of the TCP receive buffer (default: automatic)")
                .value("--command-property", "key=value", "a consumer setting; can be repeated")
                .connection("--consumer.config", "file", "an older name of --command-config")
                .flag("--print-metrics", "accepted for compatibility, and ignored")
                .flag("--hide-header", "do not print the header line")
                .flag("--show-detailed-stats", "print statistics at each reporting interval instead of once at the end")
                .value("--reporting-interval", "ms", "the time between reports (default: 5000)")
                .value("--date-format", "pattern", "the format of times (default: yyyy-MM-dd HH:mm:ss:SSS)")
                .optional("--timeout", "ms", "stop if no record arrives for this long (default: 10000)");
    }

    public static int run(Terminal terminal, List<String> words) {
        if (words.isEmpty()) throw grammar().misused("no options were given");
        Arguments given = Tool.read(terminal, grammar(), words);
        if (given == null) return Exit.OK;
        check(terminal.out(), given);
        Pattern topics = given.has("--include") ? Pattern.compile(given.get("--include", "")) : null;
        var readings = new Readings(terminal.out(), given);
        try (Stopping stopping = Stopping.onSignal();
                var cluster = new ClusterClients(given.get("--bootstrap-server", ""), settings(terminal, given));
                Consumer consumer = Tool.consumer(cluster, Map.of())) {
            RebalanceListener listener = readings.listener();
            if (topics == null) consumer.subscribe(List.of(given.get("--topic", "")), listener);
            else consumer.subscribe(topics, listener);
            read(consumer, given, readings, stopping);
            readings.printTotal();
            return Exit.OK;
        } catch (Refused | Unreachable e) {
            throw Failure.of(Exit.FAILED, "", Tool.words(e));
        } catch (IllegalArgumentException e) {
            throw Failure.usage(e.getMessage());
        }
    }

    private static void check(PrintStream out, Arguments given) {
        exactlyOne(given, "--topic", "--include");
        exactlyOne(given, "--messages", "--num-records");
        Tool.conflicts(given, "--consumer.config", "--command-config");
        deprecated(out, given, "--messages", "--num-records");
        deprecated(out, given, "--consumer.config", "--command-config");
    }

    private static void deprecated(PrintStream out, Arguments given, String old, String now) {
        if (given.has(old)) out.println("Warning: " + old + " is deprecated. Use " + now + " instead.");
    }

    private static void exactlyOne(Arguments given, String one, String other) {
        if (given.has(one) != given.has(other)) return;
        throw given.grammar().misused("Give exactly one of " + Tool.label(one) + " and "
                + Tool.label(other));
    }

    private static Map<String, String> settings(Terminal terminal, Arguments given) {
        var settings = new TreeMap<>(Tool.settings(given,
                given.has("--consumer.config") ? "--consumer.config" : "--command-config", "--command-property"));
        int chance = ThreadLocalRandom.current().nextInt(GROUPS);
        var own = new TreeMap<String, String>();
        own.put("group.id", given.get("--group", "perf-consumer-" + chance));
        if (given.has("--socket-buffer-size")) {
            own.put("receive.buffer.bytes", Long.toString(given.number("--socket-buffer-size", -1)));
        }
        own.put("max.partition.fetch.bytes", Long.toString(given.number("--fetch-size", 1 << 20)));
        own.put("auto.offset.reset", given.has("--from-latest") ? "latest" : "earliest");
        own.put("check.crcs", "false");
        // As with Kafka's tool these win: the file of an application must not make a test a member of its group.
        own.forEach((key, value) -> {
            String said = settings.put(key, value);
            if (said == null || said.equals(value)) return;
            terminal.err().println("WARN " + key + "=" + said + " is ignored: this tool uses " + value);
        });
        settings.putIfAbsent("client.id", "perf-consumer-client");
        return settings;
    }

    private static void read(Consumer consumer, Arguments given, Readings readings, Stopping stopping) {
        long wanted = given.number(given.has("--messages") ? "--messages" : "--num-records", 0);
        long timeoutMs = given.number("--timeout", 10_000);
        long lastMs = System.currentTimeMillis();
        while (readings.count() < wanted && !stopping.isAsked()) {
            if (System.currentTimeMillis() - lastMs > timeoutMs) {
                readings.printEarly(timeoutMs);
                return;
            }
            List<Received> records = consumer.poll(WAIT);
            if (records.isEmpty()) continue;
            lastMs = System.currentTimeMillis();
            for (Received each : records) readings.note(each, lastMs);
        }
    }
}
