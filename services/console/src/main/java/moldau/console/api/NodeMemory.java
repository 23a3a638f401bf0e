package moldau.console.api;

import java.util.List;
import java.util.function.Supplier;
import moldau.balance.BalanceStatus;
import moldau.history.NodeHistory;
import moldau.status.QuorumState;
import moldau.status.Warning;
import moldau.wire.message.BrokerHeartbeatResponse.Failover;

/// What the node that has a console knows from watching all the time.
///
/// @param history null where the console is not part of a node
/// @param warnings those that held when it last looked, the gravest first
/// @param quorum asks no other node; returns null if the quorum is not known
/// @param balancer what the balancer does; returns null until the node has surveyed the cluster
/// @param failovers the latest, the newest first
public record NodeMemory(
        int node, NodeHistory history, Supplier<List<Warning>> warnings, Supplier<QuorumState> quorum,
        Supplier<BalanceStatus> balancer, Supplier<List<Failover>> failovers) {
    public static final NodeMemory NONE = new NodeMemory(-1, null, List::of);

    public NodeMemory(int node, NodeHistory history, Supplier<List<Warning>> warnings) {
        this(node, history, warnings, () -> null, () -> null, List::of);
    }

    boolean isOfNode() {
        return history != null;
    }
}
