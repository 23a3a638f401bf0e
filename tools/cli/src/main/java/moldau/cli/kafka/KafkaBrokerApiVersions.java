package moldau.cli.kafka;

import java.io.PrintStream;
import java.util.Collection;
import java.util.List;
import java.util.TreeMap;
import moldau.base.Endpoint;
import moldau.base.failure.Exit;
import moldau.base.failure.Failure;
import moldau.cli.kafka.tool.Tool;
import moldau.cli.options.Arguments;
import moldau.cli.session.ClusterClients;
import moldau.cli.terminal.Terminal;
import moldau.client.Refused;
import moldau.client.Unreachable;
import moldau.client.common.Node;
import moldau.client.engine.admin.ClusterAdmin;
import moldau.wire.message.Api;
import moldau.wire.message.ApiVersionsResponse;

/// `kafka-broker-api-versions.sh`: which versions each broker speaks, and which of them we can use.
final class KafkaBrokerApiVersions {
    private KafkaBrokerApiVersions() {}

    static int run(Terminal terminal, List<String> words) {
        Arguments given = Tool.read(terminal, Tool.grammar("kafka-broker-api-versions.sh"), words);
        if (given == null) return Exit.OK;
        try (ClusterClients cluster = Tool.open(terminal, given)) {
            ClusterAdmin admin = cluster.admin();
            print(terminal.out(), admin, admin.nodes().metadata().brokers().stream()
                    .map(each -> new Node(each.nodeId(), each.host(), each.port(), each.rack())).toList());
            return Exit.OK;
        } catch (Refused | Unreachable e) {
            throw Failure.of(Exit.FAILED, "", e.getMessage());
        }
    }

    /// Asks all nodes at once, and prints their versions in order.
    static void print(PrintStream out, ClusterAdmin admin, List<Node> nodes) {
        List<Endpoint> addresses = nodes.stream().map(each -> new Endpoint(each.host(), each.port())).toList();
        var versions = admin.nodes().apiVersions(addresses);
        for (int i = 0; i < nodes.size(); i++) print(out, nodes.get(i), versions.get(addresses.get(i)).values());
    }

    private static void print(PrintStream out, Node node, Collection<ApiVersionsResponse.ApiVersion> versions) {
        var byKey = new TreeMap<Short, String>();
        for (Api known : Api.values()) {
            if (known.onBroker()) byKey.put(known.key(), "\t" + known.apiName() + "(" + known.key() + "): UNSUPPORTED");
        }
        for (var api : versions) byKey.put(api.apiKey(), line(api));
        out.println(new Endpoint(node.host(), node.port()) + " (id: " + node.id() + " rack: " + node.rack()
                + " isFenced: " + node.isFenced() + ") -> (");
        out.println(String.join(",\n", byKey.values()));
        out.println(")");
    }

    private static String line(ApiVersionsResponse.ApiVersion api) {
        String range = api.minVersion() == api.maxVersion()
                ? Short.toString(api.minVersion()) : api.minVersion() + " to " + api.maxVersion();
        if (!Api.isKnown(api.apiKey())) return "\tUNKNOWN(" + api.apiKey() + "): " + range + " [usable: none]";
        Api ours = Api.of(api.apiKey());
        int usable = Math.min(ours.versionMax(), api.maxVersion());
        boolean fits = usable >= Math.max(ours.versionMin(), api.minVersion());
        return "\t" + ours.apiName() + "(" + api.apiKey() + "): " + range + " [usable: " + (fits ? usable : "none")
                + "]";
    }
}
