package moldau.cli.kafka;

import java.io.PrintStream;
import java.util.List;
import java.util.TreeMap;
import moldau.base.Endpoint;
import moldau.cli.kafka.tool.Tool;
import moldau.cli.options.Arguments;
import moldau.cli.session.ClusterClients;
import moldau.cli.terminal.Exit;
import moldau.cli.terminal.Failure;
import moldau.cli.terminal.Terminal;
import moldau.client.Refused;
import moldau.client.Unreachable;
import moldau.wire.message.Api;
import moldau.wire.message.ApiVersionsResponse;
import moldau.wire.message.MetadataResponse;

/// `kafka-broker-api-versions.sh`: which versions each broker speaks, and which of them we can use.
final class KafkaBrokerApiVersions {
    private KafkaBrokerApiVersions() {}

    static int run(Terminal terminal, List<String> words) {
        Arguments given = Tool.read(terminal, Tool.grammar("kafka-broker-api-versions.sh"), words);
        if (given == null) return Exit.OK;
        try (ClusterClients cluster = Tool.open(terminal, given)) {
            for (MetadataResponse.Broker each : cluster.admin().links().metadata(List.of(), false).brokers()) {
                print(terminal.out(), cluster, new Endpoint(each.host(), each.port()),
                        "(id: " + each.nodeId() + " rack: " + each.rack() + " isFenced: false)");
            }
            return Exit.OK;
        } catch (Refused | Unreachable e) {
            throw Failure.of(Exit.FAILED, "", e.getMessage());
        }
    }

    /// The versions of one node.
    ///
    /// @param node what else there is to say of it
    static void print(PrintStream out, ClusterClients cluster, Endpoint at, String node) {
        var byKey = new TreeMap<Short, String>();
        for (Api known : Api.values()) {
            if (known.onBroker()) byKey.put(known.key(), "\t" + known.apiName() + "(" + known.key() + "): UNSUPPORTED");
        }
        for (var api : cluster.admin().links().versions(at).values()) byKey.put(api.apiKey(), line(api));
        out.println(at + " " + node + " -> (");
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
