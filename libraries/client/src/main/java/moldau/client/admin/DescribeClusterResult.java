package moldau.client.admin;

import java.util.Collection;
import java.util.Set;
import moldau.client.common.KafkaFuture;
import moldau.client.common.Node;
import moldau.client.common.acl.AclOperation;

/// The result of [Admin#describeCluster].
public class DescribeClusterResult {
    private final KafkaFuture<Collection<Node>> nodes;
    private final KafkaFuture<Node> controller;
    private final KafkaFuture<String> clusterId;
    private final KafkaFuture<Set<AclOperation>> authorizedOperations;

    DescribeClusterResult(KafkaFuture<Collection<Node>> nodes, KafkaFuture<Node> controller,
            KafkaFuture<String> clusterId, KafkaFuture<Set<AclOperation>> authorizedOperations) {
        this.nodes = nodes;
        this.controller = controller;
        this.clusterId = clusterId;
        this.authorizedOperations = authorizedOperations;
    }

    public KafkaFuture<Collection<Node>> nodes() {
        return nodes;
    }

    /// Returns a broker that forwards requests to the controller, or null if there is none.
    public KafkaFuture<Node> controller() {
        return controller;
    }

    public KafkaFuture<String> clusterId() {
        return clusterId;
    }

    /// Returns the caller's permissions on the cluster, or null unless they were requested.
    public KafkaFuture<Set<AclOperation>> authorizedOperations() {
        return authorizedOperations;
    }
}
