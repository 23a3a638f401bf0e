package moldau.cli.quorum;

import java.util.List;
import java.util.Optional;
import moldau.base.failure.Exit;
import moldau.base.failure.Failure;
import moldau.broker.config.QuorumSettings;
import moldau.cli.session.ClusterClients;
import moldau.client.Refused;
import moldau.client.Unreachable;
import moldau.client.engine.admin.AdminConfigs;
import moldau.client.engine.admin.AdminQuorum;
import moldau.client.net.Wait;
import moldau.wire.message.DescribeQuorumResponse;

/// A controller that is to stop being a voter, for `moldau quorum leave` and `moldau broker remove`.
public final class VoterDeparture {
    private static final String AUTO_JOIN = QuorumSettings.CONTROLLER_QUORUM_AUTO_JOIN_ENABLE.key();
    /// How long to watch for an automatic rejoin. A controller checks whether it is a voter every
    /// `controller.quorum.request.timeout.ms`, two seconds by default.
    private static final long COMEBACK_MS_MAX = 3_000;

    private final ClusterClients cluster;
    private final DescribeQuorumResponse.ReplicaState voter;
    private final VoterRoll roll;
    private final int node;
    private boolean mayComeBack;

    private VoterDeparture(ClusterClients cluster, DescribeQuorumResponse.ReplicaState voter, VoterRoll roll) {
        this.cluster = cluster;
        this.voter = voter;
        this.roll = roll;
        this.node = voter.replicaId();
    }

    /// Returns nothing if the node is not a voter.
    public static Optional<VoterDeparture> of(ClusterClients cluster, int node) {
        AdminQuorum.Status now = QuorumCommand.describe(cluster);
        return now.partition().currentVoters().stream().filter(each -> each.replicaId() == node).findFirst()
                .map(each -> new VoterDeparture(cluster, each, VoterRoll.of(now)));
    }

    /// Whether the voters are fixed by `controller.quorum.voters`.
    public boolean isQuorumStatic() {
        return voter.replicaDirectoryId().isZero();
    }

    /// A voter of a static quorum cannot leave, so it counts as a failed voter once it has stopped.
    ///
    /// @throws Failure if the other voters that respond are no majority
    public void expectMajorityWhenStopped() {
        if (roll.withStopped(node).spare() >= 0) return;
        throw Failure.of(Exit.FAILED, "M-2035 NO_MAJORITY", "controller.quorum.voters lists node " + node
                + ", and the quorum would have no majority once it has stopped"
                + (roll.silent().isEmpty() ? "" : ": " + roll.silence()))
                .hint("list the voters", "moldau quorum status")
                .hint("to move only its replicas", "moldau broker drain " + node);
    }

    /// Checks that the voter can be removed, and describes the outcome for the user.
    ///
    /// @throws Failure if the quorum would lose its majority, or the controller would join again
    public String plan() {
        VoterRoll then = roll.without(node);
        if (then.spare() < 0) {
            throw Failure.of(Exit.FAILED, "M-2035 NO_MAJORITY", "without controller " + node + " the quorum would have"
                    + " no majority: " + (then.voters() == 0 ? "it is the only voter" : then.silence()))
                    .hint("list the voters", "moldau quorum status");
        }
        boolean isAlive = !roll.silent().contains(node);
        Optional<Boolean> autoJoin = isAlive ? autoJoin(cluster, node) : Optional.empty();
        if (autoJoin.orElse(false)) throw joinsByItself(node, "would rejoin immediately");
        mayComeBack = isAlive && autoJoin.isEmpty();
        return "Controller " + node + " will stop being a voter. Of the remaining " + then.voters() + ", "
                + then.outlook();
    }

    /// Removes the voter from the quorum. Call [#plan] first.
    public void carryOut() {
        cluster.admin().quorum().remove(node, voter.replicaDirectoryId());
        if (mayComeBack && comesBack(cluster, node)) throw joinsByItself(node, "rejoined immediately");
    }

    /// Returns the node's `controller.quorum.auto.join.enable`, or empty if it cannot be read, as on a controller-only
    /// node.
    private static Optional<Boolean> autoJoin(ClusterClients cluster, int node) {
        try {
            return cluster.admin().configs().of(AdminConfigs.BROKER, Integer.toString(node), List.of(AUTO_JOIN))
                    .stream().findFirst().map(each -> Boolean.parseBoolean(each.value()));
        } catch (Refused | Unreachable e) {
            return Optional.empty();
        }
    }

    private static boolean comesBack(ClusterClients cluster, int node) {
        Wait wait = cluster.admin().waiting().upTo(COMEBACK_MS_MAX);
        while (wait.again()) {
            try {
                var voters = cluster.admin().quorum().describe().partition().currentVoters();
                if (voters.stream().anyMatch(each -> each.replicaId() == node)) return true;
            } catch (Refused electing) {
                // If the removed voter was the leader, an election is in progress, so retry.
                continue;
            }
        }
        return false;
    }

    private static Failure joinsByItself(int node, String what) {
        return Failure.of(Exit.FAILED, "M-2034 JOINS_BY_ITSELF",
                "controller " + node + " " + what + ", because it has " + AUTO_JOIN + "=true")
                .hint("first", "stop it, and remove that setting from its configuration file")
                .hint("then", "moldau quorum leave " + node);
    }
}
