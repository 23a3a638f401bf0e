package moldau.cli.server;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import moldau.base.Utf8Text;
import moldau.base.failure.Exit;
import moldau.base.failure.Failure;
import moldau.broker.config.NodeSettings;
import moldau.broker.config.QuorumSettings;
import moldau.broker.metadata.Format;
import moldau.cli.local.NewNode;
import moldau.cli.local.SettingsFile;
import moldau.cli.options.Arguments;
import moldau.cli.session.ClusterClients;
import moldau.cli.session.Session;
import moldau.cli.terminal.Terminal;
import moldau.client.Refused;
import moldau.client.Unreachable;
import moldau.client.engine.admin.AdminQuorum;
import moldau.server.NodeStorage;
import moldau.state.cluster.Bootstrap;
import moldau.state.cluster.Features;

/// Recovers a node created by a `moldau` command that still has its configuration but has lost its data. The node
/// rejoins its cluster under the same id and replicates its data again. Otherwise the first node would bootstrap a
/// second cluster at the address of the old one.
final class EmptiedDisk {
    private static final String CONTROLLERS = QuorumSettings.CONTROLLER_QUORUM_BOOTSTRAP_SERVERS.key();
    private static final int TIMEOUT_MS = 15_000;

    private final Arguments given;
    private final Path file;
    private final NodeSettings node;
    private final Map<String, String> settings;

    /// The cluster id and the quorum status that the other nodes report.
    private record Found(String clusterId, AdminQuorum.Status quorum) {}

    EmptiedDisk(Arguments given, Path file, NodeSettings node) {
        this.given = given;
        this.file = file;
        this.node = node;
        this.settings = node.settings().given();
    }

    /// Whether the node has lost its data. If an override names another directory than the file does, an empty
    /// directory is intended and does not count.
    ///
    /// @param isMade whether the command is one that creates nodes
    static boolean isSo(Path file, NodeSettings node, boolean isMade) {
        if (!isMade && !Files.exists(file.resolveSibling(NewNode.CLUSTER_ID))) return false;
        return Files.notExists(Path.of(node.metadataLogDir(), "meta.properties"))
                && SettingsFile.ofNode(file.toString()).metadataLogDir().equals(node.metadataLogDir());
    }

    /// Formats the node's directories with the existing cluster's id, and updates the controller addresses in its file.
    ///
    /// @throws Failure if the cluster is not found; nothing is changed then
    void rejoin(Terminal terminal) {
        Found found = find(terminal);
        expectOwn(found.clusterId());
        var controllers = new LinkedHashSet<>(List.of(settings.getOrDefault(CONTROLLERS, "").split("\\s*,\\s*")));
        controllers.addAll(Place.controllers(found.quorum()));
        var lines = new ArrayList<>(lines(file));
        lines.replaceAll(each -> each.startsWith(CONTROLLERS + "=")
                ? CONTROLLERS + "=" + String.join(",", controllers) : each);
        NewNode.note(file, String.join("\n", lines) + "\n");
        if (found.quorum().partition().currentVoters().stream().anyMatch(each -> each.replicaId() == node.nodeId())) {
            NewNode.note(file.resolveSibling(NewNode.JOINS_QUORUM), "");
        }
        new NodeStorage(node).format(found.clusterId(), Format.Quorum.None.ELSEWHERE,
                Bootstrap.atFormat(Features.METADATA_LATEST), true);
        terminal.err().println("warning " + node.metadataLogDir() + " is empty: node " + node.nodeId()
                + " rejoins its cluster and copies its data from the other nodes");
    }

    private Found find(Terminal terminal) {
        String why = "no other node is known";
        for (ClusterClients each : candidates()) {
            try (each) {
                // Keep retrying for a while, because the other nodes may still be starting.
                each.patient(terminal.err(), TIMEOUT_MS);
                return new Found(each.admin().nodes().describe().clusterId(), each.admin().quorum().describe());
            } catch (Refused | Unreachable e) {
                why = e.getMessage();
            }
        }
        throw Failure.of(Exit.FAILED, "M-2036 DATA_GONE", "the data of node " + node.nodeId() + " is missing from "
                + node.metadataLogDir() + ", and its cluster cannot be reached: " + why)
                .hint("if the data is elsewhere", "mount the disk, or set log.dirs in " + file)
                .hint("if other nodes are running", (given.has("-c")
                        ? "start this node again when a majority is running"
                        : "moldau server start" + (isSecure() ? " --secure"
                                : "") + " --join HOST:PORT, with the Kafka address of one of them"))
                .hint("to start a new cluster", "delete " + file.toAbsolutePath().getParent());
    }

    /// Returns the connections to try in order: the other configured controllers, then the `--join` address.
    private List<ClusterClients> candidates() {
        var candidates = new ArrayList<ClusterClients>();
        var others = new ArrayList<>(List.of(settings.getOrDefault(CONTROLLERS, "").split("\\s*,\\s*")));
        for (var each : node.controllerListeners()) others.remove(each.at().toString());
        others.remove("");
        if (!others.isEmpty()) candidates.add(ClusterClients.ofControllers(String.join(",", others), asNode()));
        if (!given.has("--join")) return candidates;
        Path user = file.resolveSibling("client.properties");
        candidates.add(new ClusterClients(Session.withPorts(given.get("--join", "")),
                isSecure() && Files.isReadable(user) ? SettingsFile.read(user.toString()) : Map.of()));
        return candidates;
    }

    private boolean isSecure() {
        return settings.getOrDefault("listener.security.protocol.map", "").contains("CONTROLLER:SSL");
    }

    private Map<String, String> asNode() {
        if (!isSecure()) return Map.of();
        var connection = new HashMap<>(settings);
        connection.keySet().removeIf(key -> !key.startsWith("ssl.key") && !key.startsWith("ssl.truststore."));
        connection.put("security.protocol", "SSL");
        return connection;
    }

    private void expectOwn(String clusterId) {
        Path noted = file.resolveSibling(NewNode.CLUSTER_ID);
        if (!Files.exists(noted) || lines(noted).contains(clusterId)) return;
        throw Failure.of(Exit.FAILED, "M-2022 CANNOT_JOIN", "node " + node.nodeId() + " belonged to cluster "
                + String.join("", lines(noted)) + ", but the node that answered belongs to " + clusterId)
                .hint("to join that cluster as a new node", "delete " + file.toAbsolutePath().getParent() + " first");
    }

    private static List<String> lines(Path file) {
        try {
            return Utf8Text.of(Files.readAllBytes(file)).lines().toList();
        } catch (IOException e) {
            throw Failure.of(Exit.FAILED, "M-2004 UNREADABLE_FILE", file + " cannot be read: " + e.getMessage());
        }
    }
}
