package moldau.apply;

import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Supplier;
import moldau.backup.ClusterState;
import moldau.backup.Inventory;
import moldau.client.Refused;
import moldau.client.engine.admin.ClusterAdmin;
import moldau.records.subject.RegistryError;
import moldau.registry.rest.RegistryClient;
import moldau.wire.acl.AclOperation;
import moldau.wire.inventory.StateKind;
import moldau.wire.sasl.Jaas;

/// The cluster that a file is applied to or exported from.
///
/// @param login the settings with which `admin` was opened
/// @param warnings receives the warnings for the operator
public record TargetCluster(ClusterAdmin admin, Map<String, String> login, RegistryClient registry,
        Consumer<String> warnings) {
    /// Suppresses repeated warnings, because a run computes its plan several times.
    public static Consumer<String> once(Consumer<String> warnings) {
        var told = new HashSet<String>();
        return warning -> {
            if (told.add(warning)) warnings.accept(warning);
        };
    }

    /// Reads one kind of the cluster's state. The inventory's warnings are ignored, because they concern only backups.
    ClusterState read(StateKind kind) {
        return new Inventory(admin(), _ -> { }).read(Set.of(kind));
    }

    /// Returns what `reading` returns. If the user lacks the permission, it warns of the consequence instead.
    <T> Optional<T> unlessDenied(String consequence, Supplier<T> reading) {
        try {
            return Optional.of(reading.get());
        } catch (Refused | RegistryError e) {
            if (!ClusterRefusals.lacksPermission(e)) throw e;
            warnings.accept(consequence + ", because you lack the permission");
            return Optional.empty();
        }
    }

    /// Whether the caller has this permission on the cluster, or the broker does not say.
    boolean may(AclOperation operation) {
        int operations = admin().nodes().describe(false, true).clusterAuthorizedOperations();
        return operations == Integer.MIN_VALUE || (operations & 1 << operation.code()) != 0;
    }

    /// Returns the caller's user name, or null if only the broker knows it, as with a certificate or a token.
    String loginName() {
        String protocol = login.getOrDefault("security.protocol", "PLAINTEXT").strip();
        if (protocol.equalsIgnoreCase("PLAINTEXT")) return "ANONYMOUS";
        if (protocol.equalsIgnoreCase("SSL") || !(login.get("sasl.jaas.config") instanceof String jaas)) return null;
        Map<String, String> options = Jaas.entry(jaas).options();
        return options.containsKey("tokenauth") ? null : options.get("username");
    }

    /// Omits the login, because it can hold a password.
    @Override
    public String toString() {
        return "TargetCluster";
    }
}
