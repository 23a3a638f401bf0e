package moldau.cli.kafka.reassign;

import java.util.ArrayList;
import java.util.List;
import moldau.base.failure.Exit;
import moldau.base.failure.Failure;
import moldau.cli.kafka.tool.Tool;
import moldau.cli.kafka.tool.ToolFile;
import moldau.cli.options.Arguments;
import moldau.cli.session.ClusterClients;
import moldau.cli.terminal.Terminal;
import moldau.client.Refused;
import moldau.client.TopicPartition;
import moldau.client.Unreachable;
import moldau.wire.Errors;

/// `kafka-leader-election.sh`.
public final class KafkaLeaderElection {
    private static final List<String> SCOPES = List.of("--topic", "--all-topic-partitions", "--path-to-json-file");

    private KafkaLeaderElection() {}

    public static int run(Terminal terminal, List<String> words) {
        Arguments given = Tool.readAny(terminal,
                Tool.grammar("kafka-leader-election.sh --election-type PREFERRED|UNCLEAN")
                .value("--election-type", "type", "PREFERRED or UNCLEAN")
                .value("--topic", "topic", "with --partition, the topic of the partition")
                .value("--partition", "number", "with --topic, the partition that needs an election")
                .flag("--all-topic-partitions", "hold an election for all partitions")
                .value("--path-to-json-file", "file",
                        "a file that lists the partitions: {\"partitions\":[{\"topic\":\"a\",\"partition\":1}]}")
                .value("--admin.config", "file", "an older name of --command-config"), words);
        if (given == null) return Exit.OK;
        check(given);
        boolean unclean = switch (given.get("--election-type", "").toUpperCase(java.util.Locale.ROOT)) {
            case "PREFERRED" -> false;
            case "UNCLEAN" -> true;
            default -> throw Failure.usage("Cannot parse argument '" + given.get("--election-type", "")
                    + "' of option election-type");
        };
        List<TopicPartition> wanted = partitions(given);
        String file = given.has("--command-config") ? "--command-config" : "--admin.config";
        try (ClusterClients cluster = Tool.openEither(terminal, given, file)) {
            return elect(terminal, cluster, wanted, unclean);
        } catch (Refused | Unreachable e) {
            throw Failure.of(Exit.FAILED, "", Tool.words(e));
        }
    }

    private static void check(Arguments given) {
        var missing = new ArrayList<String>();
        for (String each : List.of("--bootstrap-server", "--election-type")) {
            if (!given.has(each)) missing.add(each.substring(2));
        }
        if (!missing.isEmpty()) throw Failure.usage("Missing required option(s): " + String.join(", ", missing));
        if (SCOPES.stream().filter(given::has).count() != 1) {
            throw Failure.usage("Give exactly one of --topic, --all-topic-partitions and --path-to-json-file.");
        }
        if (given.has("--topic") && !given.has("--partition")) {
            throw Failure.usage("--topic needs --partition.");
        }
    }

    private static List<TopicPartition> partitions(Arguments given) {
        if (given.has("--all-topic-partitions")) return null;
        if (given.has("--topic")) {
            return List.of(new TopicPartition(given.get("--topic", ""), given.integer("--partition", 0)));
        }
        return PartitionsFile.read(ToolFile.read(given.get("--path-to-json-file", "")));
    }

    private static int elect(Terminal terminal, ClusterClients cluster, List<TopicPartition> wanted, boolean unclean) {
        var done = new ArrayList<String>();
        var needless = new ArrayList<String>();
        var failed = new ArrayList<String>();
        cluster.admin().replicas().elect(wanted, unclean).forEach((each, outcome) -> {
            if (outcome.error() == Errors.NONE) done.add(each.toString());
            else if (outcome.error() == Errors.ELECTION_NOT_NEEDED) needless.add(each.toString());
            else failed.add("Error completing leader election (" + (unclean ? "UNCLEAN" : "PREFERRED")
                        + ") for partition: " + each + ": " + outcome.words());
        });
        if (!done.isEmpty()) {
            terminal.out().println("Successfully completed leader election (" + (unclean ? "UNCLEAN" : "PREFERRED")
                    + ") for partitions " + String.join(", ", done));
        }
        // Of all partitions, those that are well led already are not worth a line.
        if (!needless.isEmpty() && wanted != null) {
            terminal.out().println("Valid replica already elected for partitions " + String.join(", ", needless));
        }
        for (String each : failed) terminal.out().println(each);
        if (failed.isEmpty()) return Exit.OK;
        throw Failure.of(Exit.FAILED, "", failed.size() + " replica(s) could not be elected");
    }
}
