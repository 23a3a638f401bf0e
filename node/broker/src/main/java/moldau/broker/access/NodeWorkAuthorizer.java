package moldau.broker.access;

import moldau.broker.plugin.RequestAuthorizer;
import moldau.wire.acl.AclOperation;
import moldau.wire.acl.ResourceType;

/// Authorizes the clients that do a node's own work: consumer lag, history, warnings, backups and the schema registry.
/// Such a client presents a [NodePass]. If its principal has `ClusterAction`, it needs no further ACL for that.
///
/// @param others decides everything else
record NodeWorkAuthorizer(RequestAuthorizer others) implements RequestAuthorizer {
    @Override
    public boolean allows(AclOperation operation, ResourceType type, String name, boolean isNamed) {
        return isNodeWork(operation, type) && hasClusterAction() || others.allows(operation, type, name, isNamed);
    }

    @Override
    public boolean allowsAny(AclOperation operation, ResourceType type) {
        return isNodeWork(operation, type) && hasClusterAction() || others.allowsAny(operation, type);
    }

    boolean hasClusterAction() {
        return others.allows(AclOperation.CLUSTER_ACTION, ResourceType.CLUSTER, ResourceType.CLUSTER_NAME, false);
    }

    /// A node reads a group's next record to learn its age. It creates and writes the topics for schemas and warnings.
    /// The balancer reads the settings of brokers.
    private static boolean isNodeWork(AclOperation operation, ResourceType type) {
        return switch (operation) {
            case DESCRIBE, DESCRIBE_CONFIGS ->
                    type == ResourceType.TOPIC || type == ResourceType.GROUP || type == ResourceType.CLUSTER;
            case READ, WRITE, CREATE -> type == ResourceType.TOPIC;
            default -> false;
        };
    }
}
