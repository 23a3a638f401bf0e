package moldau.cli.server;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import moldau.balance.ReplicationDefaults;
import moldau.cli.local.NewNode;
import moldau.cli.local.NewVoter;
import moldau.cli.quorum.VoterAdmission;
import moldau.cli.session.ClusterClients;
import moldau.cli.terminal.Failure;
import moldau.client.Refused;
import moldau.client.Unreachable;
import moldau.server.Server;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Has a node that joined a cluster become a voter, once. `controller.quorum.auto.join.enable` would have it ask
/// whenever it is none, and so undo `moldau quorum leave`.
final class QuorumEntry {
    private static final Logger LOG = LoggerFactory.getLogger(QuorumEntry.class);

    /// The next node that joins is to find this one among the voters; past this time it goes on unseen.
    private static final Duration WAIT = Duration.ofSeconds(15);
    private static final Duration PAUSE = Duration.ofMillis(250);
    private static final int TRIES_A_WARNING = 40;

    private final Server server;
    private final Path wish;

    private QuorumEntry(Server server, Path wish) {
        this.server = server;
        this.wish = wish;
    }

    /// @param file the node's settings, beside which the wish is noted; null without one
    static void ifWished(Server server, String file) {
        if (file == null) return;
        Path wish = Path.of(file).resolveSibling(NewNode.JOINS_QUORUM);
        var settings = server.node().settings();
        if (!Files.exists(wish) || !settings.isController() || !settings.isBroker()) return;
        try {
            Thread.ofVirtual().name("quorum-entry").start(new QuorumEntry(server, wish)::insist).join(WAIT);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private void insist() {
        Map<String, String> asNode = server.clientSettings();
        try (var cluster = new ClusterClients(asNode.get("bootstrap.servers"), asNode)) {
            for (int tries = 1; ; tries++) {
                try {
                    enter(cluster);
                    return;
                } catch (Refused | Unreachable | Failure e) {
                    if (tries % TRIES_A_WARNING == 0) LOG.warn("This node is not a voter yet: {}", e.getMessage());
                }
                Thread.sleep(PAUSE);
            }
        } catch (IOException e) {
            LOG.warn("This node is a voter, but will ask to become one at each start until {} is deleted: {}", wish,
                    e.toString());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private void enter(ClusterClients cluster) throws IOException {
        var voter = NewVoter.of(server.node().settings().settings().given());
        var admission = new VoterAdmission(cluster.admin().quorum(), voter);
        admission.carryOut();
        // A cluster that has only now become one of three need not wait for `balance`, if no topic has fewer replicas.
        if (!admission.replaces() && ReplicationDefaults.of(cluster.admin()).isInSyncLow()) {
            ReplicationDefaults.raiseInSync(cluster.admin());
        }
        Files.deleteIfExists(wish);
    }
}
