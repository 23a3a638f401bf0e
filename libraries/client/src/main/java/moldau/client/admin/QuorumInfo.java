package moldau.client.admin;

import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import moldau.client.common.Uuid;

/// The leader, voters and observers of the controller quorum, with their offsets.
public record QuorumInfo(int leaderId, long leaderEpoch, long highWatermark, List<ReplicaState> voters,
        List<ReplicaState> observers, Map<Integer, Node> nodes) {
    /// The progress of one node. The times are from the leader's clock, and are empty if they are unknown.
    public record ReplicaState(int replicaId, Uuid replicaDirectoryId, long logEndOffset,
            OptionalLong lastFetchTimestamp, OptionalLong lastCaughtUpTimestamp) {}

    /// A voter's listeners.
    public record Node(int nodeId, List<RaftVoterEndpoint> endpoints) {}
}
