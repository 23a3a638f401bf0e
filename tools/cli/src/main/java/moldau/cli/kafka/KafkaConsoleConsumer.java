package moldau.cli.kafka;

import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.regex.PatternSyntaxException;
import moldau.base.failure.Exit;
import moldau.base.failure.Failure;
import moldau.cli.kafka.tool.Tool;
import moldau.cli.options.Arguments;
import moldau.cli.options.Grammar;
import moldau.cli.session.ClusterClients;
import moldau.cli.terminal.Output;
import moldau.cli.terminal.Stopping;
import moldau.cli.terminal.Terminal;
import moldau.cli.terminal.Waiting;
import moldau.client.Consumer;
import moldau.client.RebalanceListener;
import moldau.client.Received;
import moldau.client.Refused;
import moldau.client.TopicPartition;
import moldau.client.Unreachable;
import moldau.wire.Errors;

/// `kafka-console-consumer.sh`.
final class KafkaConsoleConsumer {
    private static final Duration WAIT = Duration.ofMillis(100);

    private final Terminal terminal;
    private final RecordFormatter formatter;
    private final long countMax;
    private final boolean skipsUnprintable;
    private long count;

    private KafkaConsoleConsumer(Terminal terminal, Arguments given) {
        this.terminal = terminal;
        this.formatter = RecordFormatter.of(terminal, given);
        this.countMax = given.number("--max-messages", -1);
        this.skipsUnprintable = given.has("--skip-message-on-error");
    }

    private static Grammar grammar() {
        return Tool.grammar("kafka-console-consumer.sh --topic topic --bootstrap-server host:port")
                .value("--topic", "topic", "the topic to read")
                .value("--include", "regex", "read all topics that match this regular expression")
                .value("--partition", "number", "read only this partition, starting at --offset")
                .value("--offset", "offset", "where to start in --partition: a number, earliest or latest")
                .value("--group", "group", "join this consumer group")
                .flag("--from-beginning", "start at the earliest offset if the group has no committed offset")
                .value("--max-messages", "count", "stop after this many records").value("--timeout-ms", "ms",
                        "stop if no record arrives for this long")
                .value("--isolation-level", "level", "read_committed or read_uncommitted")
                .value("--command-property,--consumer-property", "key=value", "a consumer setting; can be repeated")
                .connection("--consumer.config", "file", "an older name of --command-config")
                .value("--formatter-property,--property", "key=value",
                        "a formatter setting, such as print.key, print.offset or key.separator")
                .value("--formatter-config", "file", "a properties file with formatter settings")
                .value("--formatter", "class", "the class to use; only Kafka's built-in classes are supported")
                .value("--key-deserializer", "class", "the class to use; only Kafka's built-in classes are supported")
                .value("--value-deserializer", "class",
                        "the class to use; only Kafka's built-in classes are supported")
                .flag("--skip-message-on-error", "skip a record that cannot be formatted, and continue")
                .flag("--enable-systest-events", "accepted for compatibility, and ignored");
    }

    static int run(Terminal terminal, List<String> words) {
        Arguments given = Tool.read(terminal, grammar(), words);
        if (given == null) return Exit.OK;
        Map<String, String> settings = Tool.settings(given,
                given.has("--consumer.config") ? "--consumer.config" : "--command-config", "--consumer-property");
        ConsoleConsumerChecks.check(given, settings);
        var it = new KafkaConsoleConsumer(terminal, given);
        int exit = Exit.OK;
        try (Stopping stopping = Stopping.onSignal();
                var cluster = new ClusterClients(given.get("--bootstrap-server", ""), settings)) {
            cluster.patient(terminal.err(), given.number("--timeout-ms", -1));
            it.read(given, settings, cluster, stopping);
        } catch (Refused | Unreachable e) {
            terminal.out().flush();
            terminal.err().println("Error processing message, terminating consumer process: " + Tool.words(e));
            exit = Exit.FAILED;
        } catch (IllegalArgumentException e) {
            throw Failure.usage(e.getMessage());
        } finally {
            terminal.out().flush();
            terminal.err().println("Processed a total of " + it.count + " messages");
        }
        return exit;
    }

    private void read(Arguments given, Map<String, String> settings, ClusterClients cluster, Stopping stopping) {
        if (countMax == 0) return;
        var more = new TreeMap<String, String>();
        if (given.has("--isolation-level")) more.put("isolation.level", given.get("--isolation-level", ""));
        if (given.has("--from-beginning")) more.put("auto.offset.reset", "earliest");
        if (given.has("--group")) more.put("group.id", given.get("--group", ""));
        boolean isMember = !given.has("--partition") && (given.has("--group") || settings.containsKey("group.id"));
        try (Consumer consumer = Tool.consumer(cluster, more);
                Waiting _ = Waiting.tell(terminal, consumer::waitingFor)) {
            Runnable betweenPolls = () -> {};
            if (!isMember) betweenPolls = begin(consumer, given, cluster);
            else if (given.has("--topic")) consumer.subscribe(List.of(given.get("--topic", "")));
            else consumer.subscribe(pattern(given), RebalanceListener.NONE);
            loop(consumer, given.number("--timeout-ms", -1), stopping, betweenPolls);
        }
    }

    private void loop(Consumer consumer, long timeoutMs, Stopping stopping, Runnable betweenPolls) {
        long lastNs = System.nanoTime();
        while ((countMax < 0 || count < countMax) && !stopping.isAsked()) {
            betweenPolls.run();
            List<Received> records = consumer.poll(WAIT);
            print(records);
            if (!records.isEmpty()) {
                lastNs = System.nanoTime();
                continue;
            }
            Output.endIfUnread();
            if (timeoutMs >= 0 && System.nanoTime() - lastNs > timeoutMs * 1_000_000L) {
                terminal.err().println("No record arrived within " + timeoutMs + " ms");
                return;
            }
        }
    }

    /// The consumer commits only the records that this loop has passed, so the group reads the others next.
    private void print(List<Received> records) {
        try {
            for (Received each : records) {
                if (count == countMax) return;
                print(each);
                count++;
            }
        } finally {
            terminal.out().flush();
        }
    }

    private void print(Received record) {
        try {
            formatter.print(record, 0);
        } catch (Failure unprintable) {
            String which = "offset " + record.offset() + " of " + record.topic() + "-" + record.partition();
            if (!skipsUnprintable) throw unprintable.hint("to skip " + which, "--skip-message-on-error");
            terminal.err().println("Skipping " + which + ": " + unprintable.getMessage());
        }
    }

    private static Pattern pattern(Arguments given) {
        try {
            return Pattern.compile(given.get("--include", ""));
        } catch (PatternSyntaxException e) {
            throw Failure.usage("`" + given.get("--include", "") + "` is not a valid regular expression");
        }
    }

    /// Assigns the partitions to a consumer without a group, and returns what to do between its polls.
    private Runnable begin(Consumer consumer, Arguments given, ClusterClients cluster) {
        if (given.has("--topic")) {
            String topic = given.get("--topic", "");
            if (exists(topic, cluster)) {
                seek(consumer, given, assign(consumer, given));
                return () -> {};
            }
            terminal.err().println("The topic " + topic + " does not exist; waiting for it");
            return new AwaitedTopic(cluster, topic, () -> {
                List<TopicPartition> partitions = assign(consumer, given);
                // All its records were written while the consumer was running.
                consumer.seekToBeginning(partitions);
                if (given.get("--offset", "").matches("\\d+")) seek(consumer, given, partitions);
            })::look;
        }
        var matching = new MatchingTopics(consumer, cluster, pattern(given));
        seek(consumer, given, matching.assignNew());
        return matching::assignLater;
    }

    /// Has the topic created if the cluster does that by itself.
    private static boolean exists(String topic, ClusterClients cluster) {
        try {
            cluster.awaitTopic(topic);
            return true;
        } catch (Refused e) {
            // Only an administrator may ask whether the cluster creates topics.
            boolean mayCome =
                    e.code() == Errors.UNKNOWN_TOPIC_OR_PARTITION || e.code() == Errors.CLUSTER_AUTHORIZATION_FAILED;
            if (!mayCome) throw e;
            return false;
        }
    }

    private static List<TopicPartition> assign(Consumer consumer, Arguments given) {
        String topic = given.get("--topic", "");
        List<TopicPartition> partitions;
        if (given.has("--partition")) {
            partitions = List.of(new TopicPartition(topic, given.integer("--partition", 0)));
        } else {
            partitions = consumer.partitions(topic);
            consumer.assignAdded(topic, partitions.size());
        }
        consumer.assign(partitions);
        return partitions;
    }

    private static void seek(Consumer consumer, Arguments given, List<TopicPartition> partitions) {
        switch (given.get("--offset", given.has("--from-beginning") ? "earliest" : "").toLowerCase(Locale.ROOT)) {
            case "" -> {}
            case "earliest" -> consumer.seekToBeginning(partitions);
            case "latest" -> consumer.seekToEnd(partitions);
            default -> {
                long number = given.number("--offset", 0);
                for (TopicPartition each : partitions) consumer.seek(each, number);
            }
        }
    }
}
