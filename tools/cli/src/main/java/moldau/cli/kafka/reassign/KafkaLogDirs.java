package moldau.cli.kafka.reassign;

import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import moldau.base.failure.Exit;
import moldau.base.failure.Failure;
import moldau.cli.kafka.tool.Tool;
import moldau.cli.options.Arguments;
import moldau.cli.session.ClusterClients;
import moldau.cli.terminal.JsonObject;
import moldau.cli.terminal.Terminal;
import moldau.client.Refused;
import moldau.client.Unreachable;
import moldau.wire.Errors;
import moldau.wire.message.DescribeLogDirsResponse;

/// `kafka-log-dirs.sh`: what lies in the log directories of brokers, how large it is, and which copies are
/// on their way, as one line of JSON.
public final class KafkaLogDirs {
    private KafkaLogDirs() {}

    public static int run(Terminal terminal, List<String> words) {
        var grammar = Tool.grammar("kafka-log-dirs.sh --describe [--broker-list 0,1] [--topic-list a,b]")
                .flag("--describe", "REQUIRED: describe the log directories")
                .value("--broker-list", "0,1,...", "the broker ids, separated by commas (default: all)")
                .value("--topic-list", "a,b,...", "the topics, separated by commas (default: all)");
        if (words.isEmpty()) {
            throw grammar.misused("no options were given");
        }
        Arguments given = Tool.readAny(terminal, grammar, words);
        if (given == null) return Exit.OK;
        Tool.needs(given, "--bootstrap-server", "--describe");
        try (ClusterClients cluster = Tool.open(terminal, given)) {
            return describe(terminal, cluster, given);
        } catch (Refused | Unreachable e) {
            throw Failure.of(Exit.FAILED, "", Tool.words(e));
        }
    }

    private static int describe(Terminal terminal, ClusterClients cluster, Arguments given) {
        var there = new TreeSet<Integer>();
        for (var each : cluster.admin().nodes().describe().brokers()) there.add(each.brokerId());
        Set<Integer> brokers = brokers(given, there);
        var missing = new ArrayList<>(brokers);
        missing.removeAll(there);
        if (!missing.isEmpty()) {
            throw Failure.of(Exit.FAILED, "", "ERROR: The given brokers do not exist from --broker-list: "
                    + Reassignment.comma(missing) + ". Current existent brokers: " + Reassignment.comma(there));
        }
        Set<String> topics = given.has("--topic-list") ? Set.copyOf(words(given, "--topic-list")) : Set.of();
        terminal.out().println("Querying brokers for log directories information");
        var logDirs = cluster.admin().logDirs().describe(brokers).await();
        List<JsonObject> described = brokers.stream().map(broker -> new JsonObject().with("broker", broker)
                .with("logDirs", logDirs.get(broker).stream().map(each -> json(each, topics)).toList())).toList();
        terminal.out().println("Received log directory information from brokers " + Reassignment.comma(brokers));
        terminal.out().println(new JsonObject().with("brokers", described).with("version", 1));
        return Exit.OK;
    }

    private static Set<Integer> brokers(Arguments given, Set<Integer> there) {
        var brokers = new LinkedHashSet<Integer>();
        for (String each : words(given, "--broker-list")) {
            try {
                brokers.add(Integer.parseInt(each));
            } catch (NumberFormatException e) {
                throw Failure.of(Exit.FAILED, "", "For input string: \"" + each + "\"");
            }
        }
        return brokers.isEmpty() ? there : brokers;
    }

    private static List<String> words(Arguments given, String option) {
        var words = new ArrayList<String>();
        for (String each : given.get(option, "").split(",")) if (!each.isEmpty()) words.add(each);
        return words;
    }

    /// @param topics empty for all
    private static JsonObject json(DescribeLogDirsResponse.LogDir directory, Set<String> topics) {
        var partitions = new ArrayList<JsonObject>();
        for (var topic : directory.topics()) {
            if (!topics.isEmpty() && !topics.contains(topic.name())) continue;
            for (var row : topic.partitions()) {
                partitions.add(new JsonObject().with("partition", topic.name() + "-" + row.partitionIndex())
                        .with("size", row.partitionSize()).with("offsetLag", row.offsetLag())
                        .with("isFuture", row.isFutureKey()));
            }
        }
        return new JsonObject().with("partitions", partitions).with("error", error(directory.errorCode()))
                .with("logDir", directory.logDir());
    }

    /// The class of the client that stands for the error, as Apache's tool tells it.
    private static String error(short code) {
        return switch (code) {
            case Errors.NONE -> null;
            case Errors.KAFKA_STORAGE_ERROR -> "org.apache.kafka.common.errors.KafkaStorageException";
            case Errors.CLUSTER_AUTHORIZATION_FAILED ->
                "org.apache.kafka.common.errors.ClusterAuthorizationException";
            default -> Errors.name(code);
        };
    }
}
