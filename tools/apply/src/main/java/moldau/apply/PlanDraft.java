package moldau.apply;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import moldau.client.Refused;
import moldau.state.cluster.Acl;
import moldau.status.AnyBroker;
import moldau.wire.Errors;
import moldau.wire.ScramMechanism;
import moldau.wire.acl.AclOperation;

/// One comparison of a file with a cluster. Each section notes here what the cluster will have afterwards, for the
/// checks that need more than one section.
final class PlanDraft {
    record Credential(YamlValue at, String user, ScramMechanism mechanism) {}

    record AclChange(YamlValue at, Set<Acl> before, Set<Acl> after) {}

    final TargetCluster cluster;
    final Ownership owned;
    /// Whether to delete what the file owns and does not list.
    final boolean prunes;
    /// The topics and groups whose own settings will be exactly these.
    final Map<String, WantedSettings> topics = new HashMap<>();
    final Map<String, WantedSettings> groups = new TreeMap<>();
    /// The own settings that those groups have now.
    final Map<String, Map<String, String>> groupsBefore = new HashMap<>();
    final Set<String> deletedTopics = new HashSet<>();
    final Set<String> deletedUsers = new HashSet<>();
    final List<Credential> removedCredentials = new ArrayList<>();
    /// Null if the file has no section for ACLs.
    AclChange acls;

    private Map<String, String> brokerSettings;
    private Boolean mayAlter;

    PlanDraft(TargetCluster cluster, Ownership owned, boolean prunes) {
        this.cluster = cluster;
        this.owned = owned;
        this.prunes = prunes;
    }

    void warn(String text) {
        cluster.warnings().accept(text);
    }

    /// Checks for the `Alter` permission on the cluster, because requests that change users and ACLs have no
    /// validate-only mode.
    void checkMayAlter() {
        if (mayAlter == null) mayAlter = cluster.may(AclOperation.ALTER);
        if (mayAlter) return;
        throw new Refused(Errors.CLUSTER_AUTHORIZATION_FAILED, "users and ACLs", "they need Alter on the cluster");
    }

    /// Returns the settings of one broker, or none if the user may not read them.
    Map<String, String> brokerSettings() {
        if (brokerSettings == null) brokerSettings = AnyBroker.settings(cluster.admin());
        return brokerSettings;
    }
}
