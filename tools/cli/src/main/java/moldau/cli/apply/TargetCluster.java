package moldau.cli.apply;

import java.util.Set;
import java.util.function.Consumer;
import moldau.backup.ClusterState;
import moldau.backup.Inventory;
import moldau.cli.session.ClusterClients;
import moldau.client.Admin;
import moldau.client.Refused;
import moldau.registry.rest.RegistryClient;
import moldau.wire.Errors;
import moldau.wire.acl.AclOperation;
import moldau.wire.inventory.StateKind;

/// The cluster that a file is applied to or exported from.
///
/// @param warnings receives the warnings for the operator
record TargetCluster(ClusterClients clients, RegistryClient registry, Consumer<String> warnings) {
    Admin admin() {
        return clients.admin();
    }

    /// Reads one kind of the cluster's state. The inventory's warnings are ignored, because they concern only backups.
    ClusterState read(StateKind kind) {
        return new Inventory(admin(), _ -> { }).read(Set.of(kind));
    }

    /// Checks for the `Alter` permission on the cluster, because requests that change users and ACLs have no
    /// validate-only mode.
    void checkMayAlter() {
        int operations = admin().describeCluster(false, true).clusterAuthorizedOperations();
        if (operations == Integer.MIN_VALUE || (operations & 1 << AclOperation.ALTER.code()) != 0) return;
        throw new Refused(Errors.CLUSTER_AUTHORIZATION_FAILED, "users and ACLs", "they need Alter on the cluster");
    }
}
