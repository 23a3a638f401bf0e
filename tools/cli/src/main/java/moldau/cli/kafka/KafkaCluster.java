package moldau.cli.kafka;

import java.io.PrintStream;
import java.util.ArrayList;
import java.util.List;
import moldau.base.failure.Exit;
import moldau.base.failure.Failure;
import moldau.cli.kafka.tool.Argparse;
import moldau.cli.kafka.tool.Tool;
import moldau.cli.options.Arguments;
import moldau.cli.options.Grammar;
import moldau.cli.session.ClusterClients;
import moldau.cli.terminal.Terminal;
import moldau.client.Refused;
import moldau.client.Unreachable;
import moldau.client.common.Node;
import moldau.client.engine.admin.AdminRequest;
import moldau.wire.message.DescribeClusterResponse;

/// `kafka-cluster.sh`: the cluster's id, its nodes' addresses and apis, and forgetting a node. Controllers
/// can be asked too (KIP-919).
final class KafkaCluster {
    private static final List<String> VERBS = List.of(
            "cluster-id", "unregister", "unregister-controller", "list-endpoints", "api-versions");

    private KafkaCluster() {}

    static int run(Terminal terminal, List<String> words) {
        String verb = words.isEmpty() ? "" : words.getFirst();
        if (!VERBS.contains(verb)) {
            Grammar grammar = Argparse.grammar("kafka-cluster [-h] {" + String.join(",", VERBS) + "} ...");
            if (verb.startsWith("-") && Argparse.read(terminal.out(), grammar, words) == null) return Exit.OK;
            throw Argparse.notAmong(grammar, verb, VERBS);
        }
        Arguments given = read(terminal, verb, words.subList(1, words.size()));
        if (given == null) return Exit.OK;
        try (ClusterClients cluster = Tool.openEither(terminal, given,
                given.has("--config") ? "--config" : "--command-config")) {
            switch (verb) {
                case "cluster-id" -> terminal.out().println(
                        "Cluster ID: " + cluster.admin().nodes().describe().clusterId());
                case "list-endpoints" -> endpoints(terminal.out(), given, cluster);
                case "api-versions" -> apiVersions(terminal.out(), cluster);
                case "unregister-controller" -> {
                    int id = (int) given.number("--id", -1);
                    unregisterController(cluster, id);
                    terminal.out().println("Controller " + id + " is no longer registered.");
                }
                default -> unregister(terminal, given, cluster);
            }
            return Exit.OK;
        } catch (Refused | Unreachable e) {
            throw Failure.of(Exit.FAILED, "", Tool.words(e));
        }
    }

    private static Arguments read(Terminal terminal, String verb, List<String> words) {
        String own = switch (verb) {
            case "unregister", "unregister-controller" -> " --id ID";
            case "list-endpoints" -> " [--include-fenced-brokers]";
            default -> "";
        };
        Grammar grammar = Argparse.grammar("kafka-cluster " + verb
                + " [-h] [--config CONFIG] [--command-config COMMAND_CONFIG]" + own
                + " (--bootstrap-server BOOTSTRAP_SERVER | --bootstrap-controller BOOTSTRAP_CONTROLLER)")
                .connection("-b,--bootstrap-server", "BOOTSTRAP_SERVER", "the brokers to connect to, as host:port,...")
                .connection("-C,--bootstrap-controller", "BOOTSTRAP_CONTROLLER",
                        "connect to these controllers instead of brokers")
                .connection("--config", "CONFIG", "an older name of --command-config")
                .connection("-c,--command-config", "COMMAND_CONFIG",
                        "a properties file with client settings, such as TLS and SASL");
        boolean forgets = verb.startsWith("unregister");
        if (forgets) grammar.value("-i,--id", "ID", "the id of the node to unregister");
        if (verb.equals("list-endpoints")) grammar.flag("--include-fenced-brokers", "also list fenced brokers");
        Arguments given = Argparse.read(terminal.out(), grammar, words,
                forgets ? new String[] {"--id"} : new String[0]);
        if (given == null) return null;
        Argparse.needsOne(given, "--bootstrap-server", "--bootstrap-controller");
        if (given.has("--config") && given.has("--command-config")) {
            throw Failure.usage("--config and --command-config cannot be used together.");
        }
        return given;
    }

    private static void endpoints(PrintStream out, Arguments given, ClusterClients cluster) {
        boolean areControllers = given.has("--bootstrap-controller");
        boolean withFenced = given.has("--include-fenced-brokers");
        if (areControllers && withFenced) {
            throw Failure.usage("--include-fenced-brokers works only with --bootstrap-server.");
        }
        var nodes = new ArrayList<>(cluster.admin().nodes().describe(withFenced, false).brokers());
        nodes.sort((a, b) -> Integer.compare(a.brokerId(), b.brokerId()));
        int host = 9;
        int rack = 10;
        for (DescribeClusterResponse.Broker each : nodes) {
            host = Math.max(host, each.host().length());
            if (each.rack() != null) rack = Math.max(rack, each.rack().length());
        }
        // Controllers are in no state.
        String format = "%-10s %-" + host + "s %-10s %-" + rack + "s " + (areControllers ? "%.0s" : "%-10s ")
                + "%-15s%n";
        out.printf(format, "ID", "HOST", "PORT", "RACK", "STATE", "ENDPOINT_TYPE");
        for (DescribeClusterResponse.Broker each : nodes) {
            out.printf(format, each.brokerId(), each.host(), each.port(), each.rack(),
                    each.isFenced() ? "fenced" : "unfenced", areControllers ? "controller" : "broker");
        }
    }

    private static void apiVersions(PrintStream out, ClusterClients cluster) {
        var nodes = new ArrayList<>(cluster.admin().nodes().describe().brokers());
        nodes.sort((a, b) -> Integer.compare(a.brokerId(), b.brokerId()));
        KafkaBrokerApiVersions.print(out, cluster.admin(), nodes.stream()
                .map(it -> new Node(it.brokerId(), it.host(), it.port(), it.rack(), it.isFenced())).toList());
    }

    static void unregisterController(ClusterClients cluster, int id) {
        awaitWithoutSubject(cluster.admin().nodes().unregisterControllerRequest(id));
    }

    /// Apache Kafka's tool prints only the cluster's message.
    private static void awaitWithoutSubject(AdminRequest<?> request) {
        try {
            request.await();
        } catch (Refused refused) {
            throw refused.about("");
        }
    }

    private static void unregister(Terminal terminal, Arguments given, ClusterClients cluster) {
        int id = (int) given.number("--id", -1);
        awaitWithoutSubject(cluster.admin().nodes().unregisterBrokerRequest(id));
        terminal.out().println("Broker " + id + " is no longer registered.");
    }
}
