package moldau.cli.server;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import moldau.base.failure.Exit;
import moldau.base.failure.Failure;
import moldau.broker.config.NodeSettings;
import moldau.broker.metadata.Format;
import moldau.broker.metadata.MetaProperties;
import moldau.cli.local.NewNode;
import moldau.server.NodeStorage;
import moldau.state.cluster.Bootstrap;
import moldau.state.cluster.Features;

/// What becomes of a node that has settings of its own, and empty directories. They may have lost their data, so they
/// are formatted only on `server start --format`. Containers need that, because nobody runs `kafka-storage.sh` before
/// their first start.
final class FirstFormat {
    /// An installation puts this file into the metadata directory, and so allows one start to format it. The file goes
    /// with the disk, and cannot outlast the data.
    private static final String PERMIT = "moldau-new";

    private FirstFormat() {}

    /// @param isAsked whether the command has `--format`
    /// @throws Failure if the directories are empty, and may not be formatted
    static void ifEmpty(NodeSettings settings, String clusterId, boolean isAsked) {
        Path permit = Path.of(settings.metadataLogDir(), PERMIT);
        if (Stream.concat(settings.logDirs().stream(), Stream.of(settings.metadataLogDir()))
                .anyMatch(each -> !Files.notExists(Path.of(each, MetaProperties.FILE.text())))) {
            take(permit);
            return;
        }
        var storage = new NodeStorage(settings);
        boolean isOwnCluster = storage.isOwnCluster();
        // The node explains by itself how one of several is formatted.
        if (!isAsked && !isOwnCluster) return;
        if (!isAsked && !Files.exists(permit)) throw unformatted(settings);
        if (clusterId.isBlank() && !isOwnCluster) {
            throw Failure.of(Exit.FAILED, "M-2002 INVALID_SETTINGS",
                    "--format takes the cluster id from the variable CLUSTER_ID, which is not set")
                    .hint("for a new cluster", "run kafka-storage.sh random-uuid, and use that id on all nodes");
        }
        Format.Quorum quorum = quorum(settings, storage);
        if (mayHaveLedOthers(settings, quorum)) {
            FormerCluster.expectNone(settings.controllerListeners().getFirst().at(), !isAsked);
        }
        take(permit);
        storage.format(clusterId.isBlank() ? NewNode.randomId() : clusterId, quorum,
                Bootstrap.atFormat(Features.METADATA_LATEST), false);
    }

    /// Whether the node becomes a quorum by itself, at an address that other machines' nodes may have.
    private static boolean mayHaveLedOthers(NodeSettings settings, Format.Quorum quorum) {
        if (quorum instanceof Format.Quorum.Standalone) return true;
        return settings.isController() && settings.voters().size() == 1
                && !settings.voters().getFirst().at().isLoopback();
    }

    private static void take(Path permit) {
        try {
            if (Files.exists(permit)) Files.delete(permit);
        } catch (IOException e) {
            throw Failure.of(Exit.FAILED, "M-2007 DIRECTORY_FAILED", permit + " cannot be deleted: " + e.getMessage());
        }
    }

    private static Failure unformatted(NodeSettings settings) {
        return Failure.of(Exit.FAILED, "M-2008 DIRECTORY_REFUSED",
                "No `meta.properties` found in " + settings.metadataLogDir() + ", so node " + settings.nodeId()
                        + " is new, or has lost its data")
                .hint("for a new cluster", "start once with --format, or run kafka-storage.sh format")
                .hint("if the data is elsewhere", "mount the disk, or set log.dirs")
                .hint("if its cluster still runs", "name the other controllers in controller.quorum.bootstrap.servers,"
                        + " and run kafka-storage.sh format --no-initial-controllers with that cluster's id");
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
