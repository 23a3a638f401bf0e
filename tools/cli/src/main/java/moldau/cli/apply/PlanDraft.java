package moldau.cli.apply;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import moldau.state.cluster.Acl;
import moldau.status.AnyBroker;
import moldau.wire.ScramMechanism;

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
    final Set<String> deletedTopics = new HashSet<>();
    final Set<String> deletedUsers = new HashSet<>();
    final List<Credential> removedCredentials = new ArrayList<>();
    /// Null if the file has no section for ACLs.
    AclChange acls;

    private Map<String, String> brokerSettings;

    PlanDraft(TargetCluster cluster, Ownership owned, boolean prunes) {
        this.cluster = cluster;
        this.owned = owned;
        this.prunes = prunes;
    }

    void warn(String text) {
        cluster.warnings().accept(text);
    }

    /// Returns the settings of one broker, or none if the user may not read them.
    Map<String, String> brokerSettings() {
        if (brokerSettings == null) brokerSettings = AnyBroker.settings(cluster.admin());
        return brokerSettings;
    }
}
