package moldau.backup;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import moldau.backup.ClusterState.Acl;
import moldau.backup.ClusterState.Quota;
import moldau.backup.ClusterState.Settings;
import moldau.backup.ClusterState.User;

/// The settings, users, quotas and ACLs of a backup that a cluster lacks, or has with other values. A dry run lists
/// them, and a restore writes exactly these.
///
/// @param keptUsers the users who exist and keep their password, because brokers or the operator may be using it
/// @param keptAcls the backup's ACLs for `users` that the cluster still has. They block the name of a removed user
///     until they are created again.
record StateChanges(
        List<Settings> settings, List<User> users, List<Quota> quotas, List<Acl> acls, List<String> keptUsers,
        List<Acl> keptAcls) {
    /// The names of ACL resource types and operations, indexed by their protocol codes.
    private static final List<String> RESOURCES = List.of(
            "unknown", "any", "topic", "group", "cluster", "transactional id", "delegation token", "user");
    private static final List<String> OPERATIONS = List.of("Unknown", "Any", "All", "Read", "Write", "Create", "Delete",
            "Alter", "Describe", "ClusterAction", "DescribeConfigs", "AlterConfigs", "IdempotentWrite", "CreateTokens",
            "DescribeTokens", "TwoPhaseCommit");
    private static final int ALLOW = 3;
    private static final int PREFIXED = 4;

    static StateChanges between(ClusterState now, ClusterState backup) {
        var configs = new HashMap<String, Map<String, String>>();
        now.settings().forEach(each -> configs.put(each.group(), each.configs()));
        var limits = new HashMap<Map<String, String>, Map<String, Double>>();
        now.quotas().forEach(each -> limits.put(each.entity(), each.limits()));
        Set<String> names = now.users().stream().map(User::name).collect(Collectors.toSet());
        Set<Acl> acls = Set.copyOf(now.acls());
        List<User> users = backup.users().stream().filter(it -> !names.contains(it.name())).toList();
        Set<String> principals = users.stream().map(it -> "User:" + it.name()).collect(Collectors.toSet());
        return new StateChanges(
                backup.settings().stream()
                        .map(it -> new Settings(it.group(), differing(it.configs(), configs.get(it.group()))))
                        .filter(it -> !it.configs().isEmpty()).toList(),
                users,
                backup.quotas().stream()
                        .map(it -> new Quota(it.entity(), differing(it.limits(), limits.get(it.entity()))))
                        .filter(it -> !it.limits().isEmpty()).toList(),
                backup.acls().stream().filter(it -> !acls.contains(it)).toList(),
                backup.users().stream().map(User::name).distinct().filter(names::contains).toList(),
                backup.acls().stream().filter(it -> acls.contains(it) && principals.contains(it.principal())).toList());
    }

    private static <V> Map<String, V> differing(Map<String, V> wanted, Map<String, V> present) {
        var differing = new TreeMap<>(wanted);
        if (present != null) present.forEach(differing::remove);
        return differing;
    }

    /// A line for each change.
    List<String> lines() {
        var lines = new ArrayList<String>();
        for (Settings each : settings) {
            String of = each.group() == null ? "all brokers" : "group " + each.group();
            each.configs().forEach((key, value) -> lines.add("set " + key + "=" + value + " for " + of));
        }
        users.stream().map(User::name).distinct().forEach(name -> lines.add("create user " + name));
        quotas.forEach(each -> lines.add("set the quota " + each.limits() + " for " + entity(each)));
        for (Acl each : acls) {
            lines.add("create the ACL: " + (each.permission() == ALLOW ? "allow " : "deny ") + each.principal()
                    + " from host " + each.host() + " " + name(OPERATIONS, each.operation()) + " on "
                    + name(RESOURCES, each.resourceType()) + (each.patternType() == PREFIXED ? " prefix " : " ")
                    + each.resourceName());
        }
        return lines;
    }

    private static String entity(Quota quota) {
        return quota.entity().entrySet().stream()
                .map(it -> it.getValue() == null ? "the default " + it.getKey() : it.getKey() + " " + it.getValue())
                .collect(Collectors.joining(" and "));
    }

    private static String name(List<String> names, int code) {
        return code >= 0 && code < names.size() ? names.get(code) : Integer.toString(code);
    }
}
