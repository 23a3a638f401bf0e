package moldau.cli.kafka;

import java.util.List;
import java.util.Map;
import moldau.base.failure.Exit;
import moldau.base.failure.Failure;
import moldau.cli.kafka.tool.Tool;
import moldau.cli.options.Arguments;
import moldau.cli.options.Grammar;
import moldau.cli.session.ClusterClients;
import moldau.cli.session.QueueReader;
import moldau.cli.terminal.Stopping;
import moldau.cli.terminal.Terminal;
import moldau.client.consumer.AcknowledgeType;

/// `kafka-console-share-consumer.sh`.
final class KafkaConsoleShareConsumer {
    private static final String GROUP = "console-share-consumer";

    private KafkaConsoleShareConsumer() {}

    private static Grammar grammar() {
        return Tool.grammar("kafka-console-share-consumer.sh --topic topic --bootstrap-server host:port")
                .value("--topic", "topic", "the topic to read")
                .value("--group", "group", "the share group to join; the default is " + GROUP)
                .value("--max-messages", "count", "stop after this many records")
                .value("--timeout-ms", "ms", "stop if no record arrives for this long")
                .flag("--reject", "reject each record instead of accepting it")
                .flag("--release", "release each record instead of accepting it")
                .flag("--reject-message-on-error", "reject a record that cannot be formatted, and continue")
                .value("--command-property,--consumer-property", "key=value", "a consumer setting; can be repeated")
                .connection("--consumer-config", "file", "an older name of --command-config")
                .value("--formatter-property,--property", "key=value",
                        "a formatter setting, such as print.key, print.delivery or key.separator")
                .value("--formatter-config", "file", "a properties file with formatter settings")
                .value("--formatter", "class", "the class to use; only Kafka's built-in classes are supported")
                .value("--key-deserializer", "class", "the class to use; only Kafka's built-in classes are supported")
                .value("--value-deserializer", "class", "the class to use; only Kafka's built-in classes are supported")
                .flag("--enable-systest-events", "accepted for compatibility, and ignored");
    }

    static int run(Terminal terminal, List<String> words) {
        Arguments given = Tool.read(terminal, grammar(), words);
        if (given == null) return Exit.OK;
        if (!given.has("--topic")) throw given.grammar().misused("Give --topic.");
        if (given.has("--reject") && given.has("--release")) {
            throw given.grammar().misused("--reject and --release cannot be used together.");
        }
        Map<String, String> settings = Tool.settings(
                given, given.has("--consumer-config") ? "--consumer-config" : "--command-config",
                        "--consumer-property");
        String group = given.get("--group", settings.getOrDefault("group.id", GROUP));
        if (!settings.getOrDefault("group.id", group).equals(group)) {
            throw given.grammar().misused("--group is " + group + ", but group.id is " + settings.get("group.id"));
        }
        settings.put("group.id", group);
        settings.putIfAbsent("client.id", GROUP);
        RecordFormatter formatter = RecordFormatter.of(terminal, given);
        try (Stopping stopping = Stopping.onSignal();
                var cluster = new ClusterClients(given.get("--bootstrap-server", ""), settings)) {
            var reader = new QueueReader(terminal, cluster.settings(), List.of(given.get("--topic", "")));
            try (reader) {
                cluster.patient(terminal.err(), given.number("--timeout-ms", -1)).admin();
                read(terminal, given, reader, formatter, stopping);
            } finally {
                terminal.err().println("Processed a total of " + reader.count() + " messages");
            }
        }
        return Exit.OK;
    }

    private static void read(
            Terminal terminal, Arguments given, QueueReader reader, RecordFormatter formatter, Stopping stopping) {
        long max = given.number("--max-messages", -1) < 0 ? Long.MAX_VALUE : given.number("--max-messages", -1);
        long timeoutMs = given.number("--timeout-ms", -1);
        long lastNanos = System.nanoTime();
        while (reader.count() < max && !stopping.isAsked()) {
            if (reader.read(max, job -> print(terminal, given, formatter, job))) {
                lastNanos = System.nanoTime();
            } else if (timeoutMs >= 0 && (System.nanoTime() - lastNanos) / 1_000_000 > timeoutMs) {
                terminal.err().println("No record arrived within " + timeoutMs + " ms");
                return;
            }
        }
    }

    private static AcknowledgeType print(Terminal terminal, Arguments given, RecordFormatter formatter,
            QueueReader.Job job) {
        try {
            formatter.print(job.record(), job.deliveries());
        } catch (Failure unprintable) {
            if (!given.has("--reject-message-on-error")) throw unprintable;
            terminal.err().println("Offset " + job.record().offset() + " is rejected: " + unprintable.getMessage());
            return AcknowledgeType.REJECT;
        }
        return given.has("--reject") ? AcknowledgeType.REJECT
                : given.has("--release") ? AcknowledgeType.RELEASE : AcknowledgeType.ACCEPT;
    }
}
