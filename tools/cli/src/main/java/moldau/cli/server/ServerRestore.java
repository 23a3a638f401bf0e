package moldau.cli.server;

import java.util.List;
import moldau.base.failure.Exit;
import moldau.base.failure.Failure;
import moldau.base.fault.DiskFault;
import moldau.base.fault.Malformed;
import moldau.broker.config.NodeSettings;
import moldau.broker.copy.SnapshotRestore;
import moldau.broker.metadata.DirectoryRefused;
import moldau.broker.metadata.NewerMetadata;
import moldau.cli.options.Arguments;
import moldau.cli.terminal.Terminal;
import moldau.server.NodeStorage;

/// `moldau server restore`: prepares a stopped node for a start of its whole cluster from snapshots of the volumes.
public final class ServerRestore {
    private static final String USAGE = "moldau server restore [FILE] [-c FILE]"
            + " (--in-place [--once name] | --new-cluster-id id [--own-remote-storage])";

    private ServerRestore() {}

    public static int run(Terminal terminal, List<String> words) {
        Arguments given = NodeOptions.grammar(USAGE)
                .flag("--in-place", "the cluster keeps its id and its addresses")
                .value("--once", "name", "do nothing if a restore of this name has been done on these directories")
                .value("--new-cluster-id", "id", "become a separate cluster with this id, which is the same on all"
                        + " nodes; does nothing if the node has it already")
                .flag("--own-remote-storage", "confirm that the settings name a copy of the original's bucket")
                .read(words);
        if (given.has("--help")) {
            terminal.out().print(given.grammar().help());
            return Exit.OK;
        }
        if (given.has("--in-place") == given.has("--new-cluster-id")) {
            throw given.grammar().misused("give either --in-place or --new-cluster-id");
        }
        given.require("--once", "--in-place");
        given.require("--own-remote-storage", "--new-cluster-id");
        String name = word(given, "--once");
        String clusterId = word(given, "--new-cluster-id");
        NodeSettings node = NodeOptions.read(given, terminal.environment());
        SnapshotRestore.Outcome outcome = restore(node, name, clusterId, given.has("--own-remote-storage"));
        String how = clusterId.isEmpty() ? "in place" : "as a node of the cluster " + clusterId;
        terminal.out().println(switch (outcome) {
            case RESTORED -> "node " + node.nodeId() + " is restored " + how + ", and can be started";
            case RESTORED_BEFORE -> "nothing to do: node " + node.nodeId() + " already "
                    + (clusterId.isEmpty() ? "has had the restore " + name : "belongs to the cluster " + clusterId);
            case UNFORMATTED -> "nothing to do: " + node.metadataLogDir() + " is not formatted";
        });
        return Exit.OK;
    }

    /// Returns an empty text if the option is not given.
    private static String word(Arguments given, String option) {
        String value = given.get(option, "");
        if (!given.has(option) || value.matches("[!-~]{1,255}")) return value;
        throw given.grammar().misused(option + " takes up to 255 printable ASCII characters without spaces");
    }

    private static SnapshotRestore.Outcome restore(
            NodeSettings node, String name, String clusterId, boolean hasOwnBucket) {
        try {
            return new NodeStorage(node).restore(
                    it -> clusterId.isEmpty() ? it.inPlace(name) : it.asCluster(clusterId, hasOwnBucket));
        } catch (DiskFault fault) {
            if (fault.kind() != DiskFault.Kind.LOCKED) {
                throw Failure.of(Exit.FAILED, "M-2007 DIRECTORY_FAILED", fault.getMessage());
            }
            throw Failure.of(Exit.FAILED, "M-2006 DIRECTORY_IN_USE", fault.getMessage())
                    .hint("stop the node", "moldau server stop");
        } catch (DirectoryRefused | Malformed refused) {
            throw Failure.of(Exit.FAILED, "M-2008 DIRECTORY_REFUSED", refused.getMessage());
        } catch (NewerMetadata newer) {
            throw Failure.of(Exit.FAILED, "M-2025 NEWER_METADATA", newer.getMessage());
        }
    }
}
