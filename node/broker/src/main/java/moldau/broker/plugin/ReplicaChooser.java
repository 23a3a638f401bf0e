package moldau.broker.plugin;

import java.util.List;
import moldau.broker.connection.Request;
import moldau.state.cluster.BrokerImage;

/// Selects a consumer's preferred read replica (KIP-392). On any loop.
public interface ReplicaChooser {
    /// @param behindMs the time since the replica was last caught up with the leader
    record Candidate(BrokerImage broker, long endOffset, long behindMs) {}

    /// @param rack the consumer's rack, which may be empty
    /// @param candidates the leader, followed by the in-sync replicas that have the fetch offset
    /// @return a candidate's broker id, or the leader's if the plug-in fails
    int choose(Request fetch, String rack, String topic, int partition, List<Candidate> candidates);
}
