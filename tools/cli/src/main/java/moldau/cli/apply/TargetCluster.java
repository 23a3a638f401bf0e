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
/// @param warnings gets a sentence for each thing that the operator should know
record TargetCluster(ClusterClients clients, RegistryClient registry, Consumer<String> warnings) {
    Admin admin() {
        return clients.admin();
    }

    /// The inventory's notes are dropped, because they speak of what a backup would lack.
    ClusterState read(StateKind kind) {
        return new Inventory(admin(), _ -> { }).read(Set.of(kind));
    }

    /// The protocol has no dry run for users and ACLs, so this asks for the permission that they need.
    void checkMayAlter() {
        int operations = admin().describeCluster(false, true).clusterAuthorizedOperations();
        if (operations == Integer.MIN_VALUE || (operations & 1 << AclOperation.ALTER.code()) != 0) return;
        throw new Refused(Errors.CLUSTER_AUTHORIZATION_FAILED, "users and ACLs", "they need Alter on the cluster");
    }
}
