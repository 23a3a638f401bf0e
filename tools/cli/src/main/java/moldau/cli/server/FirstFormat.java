package moldau.cli.server;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import moldau.broker.config.NodeSettings;
import moldau.broker.metadata.Format;
import moldau.broker.metadata.MetaProperties;
import moldau.cli.terminal.Exit;
import moldau.cli.terminal.Failure;
import moldau.server.NodeStorage;
import moldau.state.cluster.Bootstrap;
import moldau.state.cluster.Features;

/// `server start --format`: formats a node's directories if they are empty. Containers need this, because nobody runs
/// `kafka-storage.sh` before their first start.
final class FirstFormat {
    private FirstFormat() {}

    static void ifEmpty(NodeSettings settings, String clusterId) {
        if (Stream.concat(settings.logDirs().stream(), Stream.of(settings.metadataLogDir()))
                .anyMatch(each -> Files.exists(Path.of(each, MetaProperties.FILE.text())))) return;
        if (clusterId.isBlank()) {
            throw Failure.of(Exit.FAILED, "M-2002 INVALID_SETTINGS",
                    "--format takes the cluster id from the variable CLUSTER_ID, which is not set")
                    .hint("for a new cluster", "run kafka-storage.sh random-uuid, and use that id on all nodes");
        }
        var storage = new NodeStorage(settings);
        storage.format(clusterId, quorum(settings, storage), Bootstrap.atFormat(Features.METADATA_LATEST), false);
    }

    /// Chooses the initial quorum, and fails if that is ambiguous. If each controller bootstrapped a quorum, there
    /// would be several clusters. If none did, all would wait forever.
    private static Format.Quorum quorum(NodeSettings settings, NodeStorage storage) {
        if (!settings.voters().isEmpty()) return Format.Quorum.None.FIXED;
        if (!settings.isController()) return Format.Quorum.None.ELSEWHERE;
        if (storage.isOwnCluster()) return storage.standalone();
        throw Failure.of(Exit.FAILED, "M-2013 NO_VOTERS",
                "--format cannot determine the initial voters of the controller quorum")
                .hint("name the voters", "controller.quorum.voters")
                .hint("or format by hand", "kafka-storage.sh format with --standalone, --initial-controllers or"
                        + " --no-initial-controllers");
    }
}
