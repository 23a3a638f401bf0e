package moldau.cli.kafka;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import moldau.base.failure.Exit;
import moldau.base.failure.Failure;
import moldau.cli.kafka.tool.Tool;
import moldau.cli.options.Arguments;
import moldau.cli.options.Grammar;
import moldau.cli.session.ClientSettings;
import moldau.cli.session.ClusterClients;
import moldau.cli.terminal.Lines;
import moldau.cli.terminal.Terminal;
import moldau.cli.terminal.Waiting;
import moldau.cli.topic.Deliveries;
import moldau.client.Producer;
import moldau.client.Refused;
import moldau.client.Unreachable;

/// `kafka-console-producer.sh`: each line becomes an event.
final class KafkaConsoleProducer {
    /// Options that set what the producer itself knows, with what they are when not given.
    private static final List<String[]> SETTINGS = List.of(
            new String[] {"--request-required-acks", "acks", "-1"},
            new String[] {"--batch-size", "batch.size", "16384"},
            new String[] {"--timeout", "linger.ms", "1000"},
            new String[] {"--max-block-ms", "max.block.ms", "60000"},
            new String[] {"--max-memory-bytes", "buffer.memory", "33554432"},
            new String[] {"--max-partition-memory-bytes", "batch.size", "16384"},
            new String[] {"--message-send-max-retries", "retries", "3"},
            new String[] {"--metadata-expiry-ms", "metadata.max.age.ms", "300000"},
            new String[] {"--request-timeout-ms", "request.timeout.ms", "1500"},
            new String[] {"--retry-backoff-ms", "retry.backoff.ms", "100"},
            new String[] {"--socket-buffer-size", "send.buffer.bytes", "-1"});

    private KafkaConsoleProducer() {}

    private static Grammar grammar() {
        Grammar grammar = Tool.grammar("kafka-console-producer.sh --topic topic --bootstrap-server host:port")
                .value("--topic", "topic", "REQUIRED: the topic to write to")
                .value("--command-property,--producer-property", "key=value", "a producer setting; can be repeated")
                .connection("--producer.config", "file", "an older name of --command-config")
                .value("--reader-property,--property", "key=value",
                        "a setting of the line reader, such as parse.key, key.separator or parse.headers")
                .value("--reader-config", "file", "a properties file with settings of the line reader")
                .value("--line-reader", "class", "the reader class; only Kafka's LineMessageReader is supported")
                .optional("--compression-codec", "codec",
                        "none, gzip, snappy, lz4 or zstd; gzip if the value is omitted")
                .flag("--sync", "wait for each record to be acknowledged before sending the next");
        for (String[] each : SETTINGS) grammar.value(each[0], "value", "sets the producer's " + each[1]);
        return grammar;
    }

    static int run(Terminal terminal, List<String> words) {
        Arguments given = Tool.read(terminal, grammar(), words);
        if (given == null) return Exit.OK;
        if (!given.has("--topic")) throw given.grammar().misused("Missing required argument \"[topic]\"");
        Map<String, String> settings = Tool.settings(given,
                given.has("--producer.config") ? "--producer.config" : "--command-config", "--producer-property");
        Map<String, String> reader = Tool.settings(given, "--reader-config", "--property");
        ClientSettings.warn(terminal.err(), reader, LineReader.PROPERTIES);
        String topic = given.get("--topic", "");
        try (var cluster = new ClusterClients(given.get("--bootstrap-server", ""), settings)) {
            Map<String, String> chosen = producerSettings(given, settings);
            cluster.patient(terminal.err(), Tool.blockMs(chosen.containsKey("max.block.ms") ? chosen : settings));
            cluster.awaitTopic(topic);
            try (Producer producer = cluster.producer(chosen);
                    Waiting _ = Waiting.tell(terminal, producer::waitingFor)) {
                return send(terminal, given.has("--sync"), producer, new LineReader(topic, reader));
            }
        } catch (Refused | Unreachable e) {
            throw Failure.of(Exit.FAILED, "", "Error when sending message to topic " + topic + ": " + Tool.words(e));
        } catch (IllegalArgumentException e) {
            throw Failure.usage(e.getMessage());
        }
    }

    private static int send(Terminal terminal, boolean isSync, Producer producer, LineReader reader) {
        var lines = new Lines(terminal.in());
        var deliveries = new Deliveries();
        for (long number = 1; ; number++) {
            if (terminal.inIsPerson()) {
                terminal.out().print(">");
                terminal.out().flush();
            }
            byte[] line = lines.next();
            if (line != null) deliveries.watch(producer.send(reader.event(line, number)));
            if (line == null || isSync || lines.mayWait()) producer.flush();
            deliveries.check();
            if (line == null) return Exit.OK;
        }
    }

    /// What stands in the settings is beaten only by options that were given.
    private static Map<String, String> producerSettings(Arguments given, Map<String, String> settings) {
        var all = new HashMap<String, String>();
        for (String[] each : SETTINGS) {
            if (given.has(each[0])) all.put(each[1], given.get(each[0], ""));
            else if (!settings.containsKey(each[1])) all.putIfAbsent(each[1], each[2]);
        }
        if (given.has("--compression-codec")) {
            String codec = given.get("--compression-codec", "");
            all.put("compression.type", codec.isEmpty() ? "gzip" : codec);
        }
        return all;
    }
}
