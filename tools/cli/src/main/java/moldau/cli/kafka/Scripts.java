package moldau.cli.kafka;

import java.util.List;
import moldau.base.failure.Exit;
import moldau.base.failure.Failure;
import moldau.cli.kafka.dump.KafkaDumpLog;
import moldau.cli.kafka.groups.KafkaConsumerGroups;
import moldau.cli.kafka.groups.KafkaGroups;
import moldau.cli.kafka.groups.KafkaShareGroups;
import moldau.cli.kafka.groups.KafkaStreamsGroups;
import moldau.cli.kafka.groups.KafkaStreamsReset;
import moldau.cli.kafka.perf.KafkaConsumerPerf;
import moldau.cli.kafka.perf.KafkaProducerPerf;
import moldau.cli.kafka.reassign.KafkaLeaderElection;
import moldau.cli.kafka.reassign.KafkaLogDirs;
import moldau.cli.kafka.reassign.KafkaReassignPartitions;
import moldau.cli.kafka.storage.KafkaFeatures;
import moldau.cli.kafka.storage.KafkaStorage;
import moldau.cli.kafka.tool.Tool;
import moldau.cli.server.ServerStart;
import moldau.cli.terminal.Output;
import moldau.cli.terminal.Terminal;
import moldau.client.Refused;
import moldau.client.Unreachable;
import moldau.server.Version;

/// Finds the class that does what one of Kafka's scripts does. Failures are told as Kafka tells
/// them: the plain message, and 1.
public final class Scripts {
    private Scripts() {}

    /// @param name of the script, without `.sh`
    /// @return the script's exit code
    public static int run(Terminal terminal, String name, List<String> words) {
        if (words.contains("--version")) {
            terminal.out().println(Version.asKafka());
            return Exit.OK;
        }
        try {
            return script(terminal, name, words);
        } catch (Failure failure) {
            return failed(terminal, failure.getMessage(), failure.hints());
        } catch (Refused | Unreachable | IllegalArgumentException e) {
            // What a client says of its settings or its cluster, where the tool has no words of its own for it.
            return failed(terminal, String.valueOf(Tool.words(e)), List.of());
        }
    }

    private static int failed(Terminal terminal, String message, List<String> hints) {
        terminal.out().flush();
        if (!message.isEmpty()) terminal.err().println(message);
        for (String each : hints) terminal.err().println("  " + each);
        return Exit.FAILED;
    }

    private static int script(Terminal terminal, String name, List<String> words) {
        if (name.equals("kafka-server-start")) Output.ofNode();
        return switch (name) {
            case "kafka-server-start" -> ServerStart.runAsKafkaScript(terminal, words);
            case "kafka-server-stop" -> KafkaServerStop.run(terminal, words);
            case "kafka-dump-log" -> KafkaDumpLog.run(terminal, words);
            case "kafka-topics" -> KafkaTopics.run(terminal, words);
            case "kafka-console-producer" -> KafkaConsoleProducer.run(terminal, words);
            case "kafka-console-consumer" -> KafkaConsoleConsumer.run(terminal, words);
            case "kafka-producer-perf-test" -> KafkaProducerPerf.run(terminal, words);
            case "kafka-consumer-perf-test" -> KafkaConsumerPerf.run(terminal, words);
            case "kafka-consumer-groups" -> KafkaConsumerGroups.run(terminal, words);
            case "kafka-share-groups" -> KafkaShareGroups.run(terminal, words);
            case "kafka-streams-groups" -> KafkaStreamsGroups.run(terminal, words);
            case "kafka-streams-application-reset" -> KafkaStreamsReset.run(terminal, words);
            case "kafka-console-share-consumer" -> KafkaConsoleShareConsumer.run(terminal, words);
            case "kafka-groups" -> KafkaGroups.run(terminal, words);
            case "kafka-configs" -> KafkaConfigs.run(terminal, words);
            case "kafka-delegation-tokens" -> KafkaDelegationTokens.run(terminal, words);
            case "kafka-get-offsets" -> KafkaGetOffsets.run(terminal, words);
            case "kafka-delete-records" -> KafkaDeleteRecords.run(terminal, words);
            case "kafka-broker-api-versions" -> KafkaBrokerApiVersions.run(terminal, words);
            case "kafka-storage" -> KafkaStorage.run(terminal, words);
            case "kafka-metadata-quorum" -> KafkaMetadataQuorum.run(terminal, words);
            case "kafka-leader-election" -> KafkaLeaderElection.run(terminal, words);
            case "kafka-reassign-partitions" -> KafkaReassignPartitions.run(terminal, words);
            case "kafka-log-dirs" -> KafkaLogDirs.run(terminal, words);
            case "kafka-features" -> KafkaFeatures.run(terminal, words);
            case "kafka-acls" -> KafkaAcls.run(terminal, words);
            case "kafka-cluster" -> KafkaCluster.run(terminal, words);
            case "kafka-transactions" -> KafkaTransactions.run(terminal, words);
            default -> throw Failure.usage("there is no " + name + ".sh");
        };
    }
}
