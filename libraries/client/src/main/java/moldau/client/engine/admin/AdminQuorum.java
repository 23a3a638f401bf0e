package moldau.client.engine.admin;

import java.util.List;
import moldau.client.Refused;
import moldau.client.net.Links;
import moldau.wire.Uuid;
import moldau.wire.message.AddRaftVoterRequest;
import moldau.wire.message.AddRaftVoterResponse;
import moldau.wire.message.DescribeQuorumRequest;
import moldau.wire.message.DescribeQuorumResponse;
import moldau.wire.message.RemoveRaftVoterRequest;
import moldau.wire.message.RemoveRaftVoterResponse;

/// Administers the controller quorum (KIP-595, KIP-853).
public final class AdminQuorum {
    private static final String METADATA = "__cluster_metadata";

    private final Links links;

    AdminQuorum(Links links) {
        this.links = links;
    }

    /// The leader, voters and observers of the quorum, with their offsets.
    ///
    /// @param nodes their listeners; empty if the cluster does not report them
    public record Status(DescribeQuorumResponse.Partition partition, List<DescribeQuorumResponse.Node> nodes) {
        /// Returns the lag of the slowest voter, in records.
        public long lagMax() {
            long end = leader() == null ? partition.highWatermark() : leader().logEndOffset();
            long lag = 0;
            for (var each : partition.currentVoters()) lag = Math.max(lag, end - each.logEndOffset());
            return lag;
        }

        /// Returns how long ago the slowest voter was caught up, or -1 if that is unknown.
        public long lagMsMax() {
            if (leader() == null) return -1;
            long oldest = Long.MAX_VALUE;
            for (var each : partition.currentVoters()) oldest = Math.min(oldest, each.lastCaughtUpTimestamp());
            return oldest < 0 ? -1 : Math.max(0, leader().lastCaughtUpTimestamp() - oldest);
        }

        /// Returns the leader's state, or null if the leader is not a voter.
        public DescribeQuorumResponse.ReplicaState leader() {
            for (var each : partition.currentVoters()) if (each.replicaId() == partition.leaderId()) return each;
            return null;
        }
    }

    public Status describe() {
        return describeRequest().await();
    }

    public AdminRequest<Status> describeRequest() {
        var request = DescribeQuorumRequest.DEFAULT.withTopics(List.of(new DescribeQuorumRequest.Topic(
                METADATA, List.of(new DescribeQuorumRequest.Partition(0)))));
        return AdminRequest.of(links, request, DescribeQuorumResponse.class).map(answer -> {
            Refused.check(answer.errorCode(), "quorum", answer.errorMessage());
            var partition = answer.topics().getFirst().partitions().getFirst();
            Refused.check(partition.errorCode(), "quorum", partition.errorMessage());
            return new Status(partition, answer.nodes());
        });
    }

    /// Makes a controller a voter. It must be running as an observer.
    public void add(int node, Uuid directory, List<AddRaftVoterRequest.Listener> listeners) {
        add(null, node, directory, listeners);
    }

    /// Changes the voters, but only in the expected cluster.
    ///
    /// @param cluster the expected cluster id, or null to accept any
    public void add(String cluster, int node, Uuid directory, List<AddRaftVoterRequest.Listener> listeners) {
        var request = AddRaftVoterRequest.DEFAULT.withClusterId(cluster).withTimeoutMs((int) links.timeoutMs())
                .withVoterId(node).withVoterDirectoryId(directory).withListeners(listeners);
        var answer = links.askAny(request, AddRaftVoterResponse.class);
        Refused.check(answer.errorCode(), "voter " + node, answer.errorMessage());
    }

    public void remove(int node, Uuid directory) {
        remove(null, node, directory);
    }

    /// Changes the voters, but only in the expected cluster.
    ///
    /// @param cluster the expected cluster id, or null to accept any
    public void remove(String cluster, int node, Uuid directory) {
        var request = new RemoveRaftVoterRequest(cluster, node, directory);
        var answer = links.askAny(request, RemoveRaftVoterResponse.class);
        Refused.check(answer.errorCode(), "voter " + node, answer.errorMessage());
    }
}
