package moldau.cli.server;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import moldau.base.failure.Failure;
import moldau.cli.local.NewNode;
import moldau.cli.local.NewVoter;
import moldau.cli.quorum.VoterAdmission;
import moldau.cli.session.ClusterClients;
import moldau.client.Refused;
import moldau.client.Unreachable;
import moldau.client.net.Wait;
import moldau.server.NodeServer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Makes a newly joined node a quorum voter, once. With `controller.quorum.auto.join.enable`, the node would rejoin
/// whenever it is not a voter, and so undo `moldau quorum leave`.
final class QuorumEntry {
    private static final Logger LOG = LoggerFactory.getLogger(QuorumEntry.class);

    /// How long startup waits for this node to become a voter, so that the next joining node sees it in the quorum.
    /// After that, the attempts continue in the background.
    private static final Duration WAIT = Duration.ofSeconds(15);
    private static final Duration PAUSE = Duration.ofMillis(250);
    private static final int TRIES_A_WARNING = 40;

    private final NodeServer server;
    private final Path marker;

    private QuorumEntry(NodeServer server, Path marker) {
        this.server = server;
        this.marker = marker;
    }

    /// Joins the quorum if the marker file [NewNode#JOINS_QUORUM] exists next to the node's configuration file.
    ///
    /// @param file the node's configuration file; null if it has none
    static void ifWished(NodeServer server, String file) {
        if (file == null) return;
        Path marker = Path.of(file).resolveSibling(NewNode.JOINS_QUORUM);
        var settings = server.node().settings();
        if (!Files.exists(marker) || !settings.isController() || !settings.isBroker()) return;
        try {
            Thread.ofVirtual().name("quorum-entry").start(new QuorumEntry(server, marker)::joinWithRetries).join(WAIT);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private void joinWithRetries() {
        Map<String, String> asNode = server.clientSettings();
        try (var cluster = new ClusterClients(asNode.get("bootstrap.servers"), asNode)) {
            Wait wait = Wait.inRealTime().every(PAUSE.toMillis());
            for (int tries = 1; ; tries++) {
                try {
                    enter(cluster);
                    return;
                } catch (Refused | Unreachable | Failure e) {
                    if (tries % TRIES_A_WARNING == 0) LOG.warn("This node is not a voter yet: {}", e.getMessage());
                }
                wait.pause();
            }
        } catch (IOException e) {
            LOG.warn("This node is a voter, but will ask to become one at each start until {} is deleted: {}", marker,
                    e.toString());
        }
    }

    private void enter(ClusterClients cluster) throws IOException {
        var voter = NewVoter.of(server.node().settings().settings().given());
        new VoterAdmission(cluster.admin().quorum(), voter).carryOut();
        Files.deleteIfExists(marker);
    }
}
