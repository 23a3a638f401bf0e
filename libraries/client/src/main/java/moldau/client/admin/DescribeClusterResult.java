package moldau.client.admin;

import java.util.Collection;
import java.util.Set;
import moldau.client.common.KafkaFuture;
import moldau.client.common.Node;
import moldau.client.common.acl.AclOperation;

/// What the cluster is.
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

    /// The broker that passes on what is for the controller; null if none does.
    public KafkaFuture<Node> controller() {
        return controller;
    }

    public KafkaFuture<String> clusterId() {
        return clusterId;
    }

    /// Null if they were not asked for.
    public KafkaFuture<Set<AclOperation>> authorizedOperations() {
        return authorizedOperations;
    }
}
