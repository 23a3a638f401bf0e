package moldau.apply;

import java.util.List;
import java.util.Locale;
import moldau.client.Refused;
import moldau.client.engine.admin.AclRow;
import moldau.client.engine.admin.ClusterAdmin;
import moldau.state.cluster.Acl;
import moldau.state.cluster.AclFilter;
import moldau.wire.Errors;
import moldau.wire.acl.AclOperation;
import moldau.wire.acl.AclPermission;
import moldau.wire.acl.PatternType;
import moldau.wire.acl.ResourceType;

/// Describes, creates, deletes and formats the ACLs of a cluster.
public final class AclRules {
    /// Finds every rule.
    public static final AclFilter ALL = new AclFilter(ResourceType.ANY, null, PatternType.ANY, null, null,
            AclOperation.ANY, AclPermission.ANY);
    /// Finds the few rules of the cluster itself.
    private static final AclFilter OF_CLUSTER = new AclFilter(ResourceType.CLUSTER, ResourceType.CLUSTER_NAME,
            PatternType.LITERAL, null, null, AclOperation.ANY, AclPermission.ANY);

    private AclRules() {}

    public static List<Acl> find(ClusterAdmin admin, AclFilter filter) {
        return acls(admin.acls().describe(row(filter)));
    }

    public static List<Acl> acls(List<AclRow> rows) {
        return rows.stream().map(it -> new Acl(it.resourceType(), it.resourceName(), it.patternType(), it.principal(),
                it.host(), it.operation(), it.permissionType())).toList();
    }

    private static AclRow row(AclFilter filter) {
        return new AclRow(filter.resourceType().code(), filter.resourceName(), filter.patternType().code(),
                filter.principal(), filter.host(), filter.operation().code(), filter.permission().code());
    }

    /// Whether nodes have an authorizer: without one everybody may do everything.
    public static boolean areObeyed(ClusterAdmin admin) {
        try {
            find(admin, OF_CLUSTER);
            return true;
        } catch (Refused refused) {
            return refused.code() != Errors.SECURITY_DISABLED;
        }
    }

    public static void add(ClusterAdmin admin, List<Acl> rules) {
        admin.acls().create(rules, acl -> row(only(acl))).naming(acl -> "the ACL " + text(acl)).await().all();
    }

    /// Deletes the ACLs that match the filters, and returns how many were deleted.
    public static int remove(ClusterAdmin admin, List<AclFilter> filters) {
        return admin.acls().delete(filters, AclRules::row).await().all().values().stream().mapToInt(List::size).sum();
    }

    /// The filter that finds this rule and no other.
    public static AclFilter only(Acl acl) {
        return new AclFilter(ResourceType.of(acl.resourceType()), acl.resourceName(), PatternType.of(acl.patternType()),
                acl.principal(), acl.host(), AclOperation.of(acl.operation()), AclPermission.of(acl.permissionType()));
    }

    /// Formats an ACL as a sentence, such as `User:alice may read topic orders* from 10.0.0.0/8`.
    public static String text(Acl acl) {
        boolean denies = acl.permissionType() == AclPermission.DENY.code();
        return acl.principal() + (denies ? " may not " : " may ") + word(AclOperation.of(acl.operation())) + " "
                + word(ResourceType.of(acl.resourceType())) + " " + name(acl)
                + (acl.host().equals(Acl.ANY) ? "" : " from " + acl.host());
    }

    /// Returns the resource name, followed by `*` if the pattern type is `PREFIXED`.
    public static String name(Acl acl) {
        return acl.resourceName() + (acl.patternType() == PatternType.PREFIXED.code() ? "*" : "");
    }

    public static String word(Enum<?> constant) {
        return constant.name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    /// Parses an operation in any spelling, such as `AlterConfigs`, `ALTER_CONFIGS` or `alter-configs`. Returns
    /// `UNKNOWN` if no operation has that name.
    public static AclOperation operation(String text) {
        return find(AclOperation.values(), text, AclOperation.UNKNOWN);
    }

    public static ResourceType resourceType(String text) {
        return find(ResourceType.values(), text, ResourceType.UNKNOWN);
    }

    private static <E extends Enum<E>> E find(E[] all, String text, E otherwise) {
        String plain = text.strip().replace("_", "").replace("-", "");
        for (E each : all) if (each.name().replace("_", "").equalsIgnoreCase(plain)) return each;
        return otherwise;
    }
}
