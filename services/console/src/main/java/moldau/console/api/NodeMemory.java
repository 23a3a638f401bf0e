package moldau.console.api;

import java.util.List;
import java.util.function.Supplier;
import moldau.balance.BalanceStatus;
import moldau.history.NodeHistory;
import moldau.status.QuorumState;
import moldau.status.Warning;
import moldau.wire.message.BrokerHeartbeatResponse.Failover;

/// The state that the console gets directly from its own node, which monitors the cluster continuously.
///
/// @param history null if the console is not part of a node
/// @param warnings the warnings of the node's last check, the most severe first
/// @param quorum the node's local view of the quorum; returns null if that is not known
/// @param balancer what the balancer does; returns null until the node has surveyed the cluster
/// @param failovers the recent failovers, the newest first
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
