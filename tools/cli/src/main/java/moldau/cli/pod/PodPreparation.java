package moldau.cli.pod;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import moldau.base.failure.Exit;
import moldau.base.failure.Failure;
import moldau.base.fault.DiskFault;
import moldau.broker.config.EnvironmentSettings;
import moldau.broker.config.NodeSettings;
import moldau.broker.metadata.DirectoryRefused;
import moldau.broker.metadata.Format;
import moldau.broker.metadata.MetaProperties;
import moldau.cli.local.NewNode;
import moldau.cli.local.NewUser;
import moldau.cli.local.SettingsFile;
import moldau.cli.options.Arguments;
import moldau.cli.options.Grammar;
import moldau.cli.terminal.Terminal;
import moldau.server.MetricsAccess;
import moldau.server.NodeStorage;
import moldau.state.cluster.Bootstrap;
import moldau.state.cluster.Features;

/// `moldau prepare-pod FILE`: completes a pod's `server.properties` with what only the running pod can know, and
/// formats its volume if that is empty, or else checks whose it is. The Helm chart is its only caller, so the help does
/// not list it.
public final class PodPreparation {
    private static final String SUPER_USERS = "super.users";

    private PodPreparation() {}

    public static int run(Terminal terminal, List<String> words) {
        Arguments given = new Grammar("moldau prepare-pod FILE")
                .value("--cluster-id", "id", "the cluster that an empty volume is formatted for (default: that of the"
                        + " running controllers, or a new one)")
                .value("--rack-label", "label", "take broker.rack from this label of the Kubernetes node NODE_NAME")
                .value("--api-credentials", "directory", "holds token and ca.crt for the Kubernetes API")
                .value("--certificate", "file", "the certificate that all nodes share")
                .value("--founder", "name", "create the quorum if no pod behind this DNS name has metadata")
                .read(words);
        Path file = Path.of(given.onlyWord("the node's configuration file"));
        given.require("--rack-label", "--api-credentials");
        NodeSettings node = read(file, terminal.environment());
        if (given.has("--certificate")) {
            var certificate = NodeCertificate.read(Path.of(given.get("--certificate", "")));
            certificate.expectToServe(node.advertised().stream().map(each -> each.at().host()).toList());
            String others = node.settings().given().getOrDefault(SUPER_USERS, "");
            append(file, SUPER_USERS, certificate.principal() + (others.isEmpty() ? "" : ";" + others));
        }
        if (given.has("--rack-label")) {
            var api = KubernetesApi.of(terminal.environment(), Path.of(given.get("--api-credentials", "")));
            append(file, "broker.rack", api.nodeLabel(terminal.environment().getOrDefault("NODE_NAME", ""),
                    given.get("--rack-label", "")));
        }
        URI metrics = URI.create(node.settings().given().get("moldau.metrics.listeners"));
        var pods = new OtherPods(metrics.getPort(), MetricsAccess.tokenFile(node));
        var ids = new ClusterIds(otherControllers(node), pods::clusterId);
        Path meta = Path.of(node.metadataLogDir(), MetaProperties.FILE.text());
        if (Files.notExists(meta)) {
            try (var _ = new EmptyVolumeResponder(metrics.getHost(), metrics.getPort())) {
                format(terminal, given, node, pods, ids);
            }
        } else if (SettingsFile.read(meta.toString()).get("cluster.id") instanceof String id) {
            ids.expect(id, node.bootstrap().size());
        }
        return Exit.OK;
    }

    private static List<String> otherControllers(NodeSettings node) {
        List<String> own = node.advertised().stream().map(each -> each.at().host()).toList();
        return node.bootstrap().stream().map(each -> each.host()).filter(each -> !own.contains(each)).toList();
    }

    private static NodeSettings read(Path file, Map<String, String> environment) {
        var all = new HashMap<>(SettingsFile.read(file.toString()));
        all.putAll(EnvironmentSettings.read(environment));
        return switch (NodeSettings.read(all)) {
            case NodeSettings.Read.Good(NodeSettings node) -> node;
            case NodeSettings.Read.Bad bad -> throw invalid(bad.message()).hint("change", "the chart's value config");
        };
    }

    private static void append(Path file, String key, String value) {
        try {
            Files.writeString(file, key + "=" + NewUser.escaped(value) + "\n", StandardOpenOption.APPEND);
        } catch (IOException e) {
            throw Failure.of(Exit.FAILED, "M-2007 DIRECTORY_FAILED", file + ": " + e.getMessage());
        }
    }

    /// Every pod but the founder of a new cluster gets a new directory id and no voters. A controller that has lost its
    /// volume therefore never votes under its old identity: it copies the metadata first, and then replaces that voter.
    private static void format(Terminal terminal, Arguments given, NodeSettings node, OtherPods pods, ClusterIds ids) {
        var storage = new NodeStorage(node);
        boolean founds = given.has("--founder") && new Founding(pods::metadata, OtherPods::addresses)
                .isNewCluster(ids.others(), given.get("--founder", ""), terminal.out());
        String id = given.has("--cluster-id") ? given.get("--cluster-id", "")
                : ids.await(founds ? NewNode.randomId() : null, terminal.out());
        try {
            storage.format(id, founds ? storage.standalone() : Format.Quorum.None.ELSEWHERE,
                    Bootstrap.atFormat(Features.METADATA_LATEST), true);
        } catch (DirectoryRefused | DiskFault e) {
            throw Failure.of(Exit.FAILED, "M-2007 DIRECTORY_FAILED", "the volume was not formatted: " + e.getMessage());
        }
        terminal.out().println("formatted the volume of node " + node.nodeId() + ", which "
                + (founds ? "creates" : "joins") + " the cluster " + id);
    }

    static Failure invalid(String why) {
        return Failure.of(Exit.FAILED, "M-2002 INVALID_SETTINGS", why);
    }
}
