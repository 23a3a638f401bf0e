package moldau.client.admin;

import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import moldau.client.common.Uuid;

/// Who leads, votes on and reads the metadata of a cluster, and how far each is.
public record QuorumInfo(int leaderId, long leaderEpoch, long highWatermark, List<ReplicaState> voters,
        List<ReplicaState> observers, Map<Integer, Node> nodes) {
    /// How far one node is. The times are the leader's, and empty if it does not know them.
    public record ReplicaState(int replicaId, Uuid replicaDirectoryId, long logEndOffset,
            OptionalLong lastFetchTimestamp, OptionalLong lastCaughtUpTimestamp) {}

    /// Where a voter listens.
    public record Node(int nodeId, List<RaftVoterEndpoint> endpoints) {}
}
