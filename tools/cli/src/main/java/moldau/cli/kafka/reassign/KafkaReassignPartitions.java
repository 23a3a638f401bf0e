package moldau.cli.kafka.reassign;

import java.util.List;
import java.util.Map;
import moldau.base.failure.Exit;
import moldau.base.failure.Failure;
import moldau.cli.kafka.tool.Tool;
import moldau.cli.options.Arguments;
import moldau.cli.options.Grammar;
import moldau.cli.session.ClusterClients;
import moldau.cli.terminal.Terminal;
import moldau.client.Refused;
import moldau.client.Unreachable;

/// `kafka-reassign-partitions.sh`: which brokers hold which partitions. What may be asked; [Reassignment]
/// does it.
public final class KafkaReassignPartitions {
    private static final List<String> ACTIONS = List.of("--generate", "--execute", "--verify", "--cancel", "--list");
    private static final Map<String, List<String>> NEEDED = Map.of(
            "--generate", List.of("--broker-list", "--topics-to-move-json-file"),
            "--execute", List.of("--reassignment-json-file"),
            "--verify", List.of("--reassignment-json-file"),
            "--cancel", List.of("--reassignment-json-file"),
            "--list", List.of());
    private static final Map<String, List<String>> ALLOWED = Map.of(
            "--generate", List.of("--disable-rack-aware"),
            "--execute", List.of("--additional", "--replica-alter-log-dirs-throttle", "--throttle", "--timeout",
                    "--disallow-replication-factor-change"),
            "--verify", List.of("--preserve-throttles"),
            "--cancel", List.of("--preserve-throttles", "--timeout", "--bootstrap-controller"),
            "--list", List.of("--bootstrap-controller"));
    private static final List<String> OPTIONS = List.of("--broker-list", "--topics-to-move-json-file",
            "--reassignment-json-file", "--disable-rack-aware", "--additional", "--throttle", "--timeout",
            "--replica-alter-log-dirs-throttle", "--disallow-replication-factor-change", "--preserve-throttles",
            "--bootstrap-controller");

    private KafkaReassignPartitions() {}

    public static int run(Terminal terminal, List<String> words) {
        Grammar grammar = grammar();
        if (words.isEmpty()) throw grammar.misused("no options were given");
        Arguments given = Tool.readAny(terminal, grammar, words);
        if (given == null) return Exit.OK;
        String action = check(given);
        try (ClusterClients cluster = Tool.openEither(terminal, given)) {
            var tool = new Reassignment(terminal.out(), cluster, given);
            switch (action) {
                case "--generate" -> tool.generate();
                case "--execute" -> tool.execute();
                case "--verify" -> tool.verify();
                case "--cancel" -> tool.cancel();
                default -> tool.list();
            }
            return Exit.OK;
        } catch (Refused | Unreachable e) {
            throw Failure.of(Exit.FAILED, "", "Error: " + Tool.words(e));
        } catch (Failure e) {
            throw Failure.of(e.exit(), "", "Error: " + e.getMessage());
        }
    }

    private static Grammar grammar() {
        return Tool.grammar("kafka-reassign-partitions.sh " + String.join("|", ACTIONS))
                .flag("--generate", "propose a reassignment without starting it")
                .flag("--execute", "start the reassignment in --reassignment-json-file")
                .flag("--verify", "show the progress of a reassignment, and remove its throttles when it is complete")
                .flag("--cancel", "cancel a reassignment").flag("--list", "list the reassignments in progress")
                .value("--reassignment-json-file", "file",
                        "a file with the partitions and their replicas, as --generate prints them")
                .value("--topics-to-move-json-file", "file",
                        "for --generate, a file that lists the topics: {\"topics\":[{\"topic\":\"a\"}],\"version\":1}")
                .value("--broker-list", "0,1,...", "for --generate, the ids of the brokers to use")
                .flag("--disable-rack-aware", "for --generate, ignore racks")
                .value("--throttle", "bytes", "limit replication between brokers, in bytes per second")
                .value("--replica-alter-log-dirs-throttle", "bytes",
                        "limit moves between log directories, in bytes per second")
                .value("--timeout", "ms", "how long to wait for moves between log directories to start")
                .flag("--additional", "start this reassignment even if others are in progress")
                .flag("--preserve-throttles", "do not change or remove throttles")
                .flag("--disallow-replication-factor-change",
                        "reject a reassignment that changes the replication factor")
                .connection("--bootstrap-controller", "host:port,...",
                        "connect to these controllers instead of brokers");
    }

    private static String check(Arguments given) {
        List<String> asked = ACTIONS.stream().filter(given::has).toList();
        if (asked.size() != 1) {
            throw given.grammar().misused("Choose one action: " + String.join(", ", ACTIONS));
        }
        boolean server = given.has("--bootstrap-server");
        boolean controller = given.has("--bootstrap-controller");
        if (server && controller) {
            throw given.grammar().misused("--bootstrap-server and --bootstrap-controller cannot be used together.");
        }
        if (!server && !controller) {
            throw given.grammar().misused("Give --bootstrap-server or --bootstrap-controller.");
        }
        String action = asked.getFirst();
        Tool.needs(given, NEEDED.get(action).toArray(String[]::new));
        for (String each : OPTIONS) {
            boolean fits = NEEDED.get(action).contains(each) || ALLOWED.get(action).contains(each);
            if (fits || !given.has(each)) continue;
            throw given.grammar().misused("Option \"" + Tool.label(each) + "\" can't be used with action \""
                    + Tool.label(action) + "\"");
        }
        return action;
    }
}
