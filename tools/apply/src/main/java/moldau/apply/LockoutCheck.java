package moldau.apply;

import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import moldau.state.access.AclSubject;
import moldau.state.access.Authorizer;
import moldau.state.cluster.Acl;
import moldau.state.cluster.Acls;
import moldau.wire.acl.AclOperation;
import moldau.wire.acl.PrincipalName;
import moldau.wire.acl.ResourceType;
import moldau.wire.message.DescribeClusterResponse.OwnAccess;
import moldau.wire.message.DescribeClusterResponse.OwnLogin;

/// Refuses a plan that shuts out the nodes or the last administrator, because no later run could undo it.
///
/// Where [ReportedAccess] leaves that open, whoever has `ClusterAction` may be a node, and any user may be a super
/// user. Such a suspicion refuses the plan too.
final class LockoutCheck {
    private static final String EVERYBODY = "User:*";

    private final PlanDraft draft;
    private final NodeLogins nodes;
    private final ReportedAccess reported;
    private final Set<Acl> before;
    private final Set<Acl> after;

    private LockoutCheck(PlanDraft draft) {
        this.draft = draft;
        this.nodes = new NodeLogins(draft.brokerSettings());
        this.reported = ReportedAccess.read(draft.cluster);
        this.before = draft.acls == null ? AclSection.read(draft.cluster) : draft.acls.before();
        this.after = draft.acls == null ? before : draft.acls.after();
    }

    /// @throws FileProblem if the plan is refused
    static void check(PlanDraft draft) {
        boolean changesAcls = draft.acls != null && !draft.acls.before().equals(draft.acls.after());
        if (!changesAcls && draft.removedCredentials.isEmpty()) return;
        var check = new LockoutCheck(draft);
        check.checkUsersOfNodes();
        if (!changesAcls) return;
        check.checkAdministrators();
        check.checkAclsOfNodes();
    }

    private void checkUsersOfNodes() {
        Set<String> withAcls = before.stream().map(Acl::principal).collect(Collectors.toSet());
        Set<String> acting = holders(before, AclOperation.CLUSTER_ACTION);
        for (PlanDraft.Credential each : draft.removedCredentials) {
            String principal = principal(each.user());
            String mechanism = each.mechanism().saslName();
            Function<String, FileProblem> problem = verb -> each.at().problem("the " + mechanism + " credential of"
                    + " user " + each.user() + " is not listed, but the nodes " + verb + " with it; list it, or delete"
                    + " it with moldau user rm");
            for (OwnLogin login : reported.logins()) {
                boolean isUsed = login.user().equals(each.user()) && login.mechanism().equals(mechanism);
                if (isUsed) throw problem.apply("log in");
            }
            if (reported.isComplete() || !nodes.mayUse(each.mechanism())) continue;
            if (!withAcls.contains(principal) || includes(acting, principal) || isSuperUser(principal)) {
                suspect(problem.apply("may log in"));
            } else if (reported.authorizers().isEmpty()) {
                draft.warn("user " + each.user() + " is taken for an application's because of its ACLs, but the"
                        + " brokers do not say which user they log in with");
            }
        }
    }

    private void checkAclsOfNodes() {
        for (OwnLogin login : reported.logins()) {
            String node = login.principal();
            if (node.isEmpty() || !allowed(before, OwnAccess.DEFAULT, AclOperation.CLUSTER_ACTION).test(node)) continue;
            if (!isAllowedAfter(node, AclOperation.CLUSTER_ACTION)) throw lostClusterAction(node, "because");
        }
        if (reported.isComplete()) return;
        Set<String> left = holders(after, AclOperation.CLUSTER_ACTION);
        for (String each : holders(before, AclOperation.CLUSTER_ACTION)) {
            boolean isLost = each.equals(EVERYBODY) ? left.isEmpty() : nodes.mayBe(each) && !includes(left, each);
            if (isLost && !isSuperUser(each)) suspect(lostClusterAction(each, "if"));
        }
    }

    private FileProblem lostClusterAction(String principal, String conjunction) {
        return draft.acls.at().problem(principal + " would lose ClusterAction on the cluster, which the nodes need "
                + conjunction + " that is their principal; list its ACL, or remove it with moldau acl revoke");
    }

    private void checkAdministrators() {
        Set<String> now = holders(before, AclOperation.ALTER);
        Set<String> left = holders(after, AclOperation.ALTER);
        reported.authorizers().stream().flatMap(each -> each.superUsers().stream())
                .filter(each -> !reported.isNode(each)).forEach(left::add);
        reported.authorizers().stream().map(OwnAccess::caller).distinct()
                .filter(each -> isAllowedAfter(each, AclOperation.ALTER)).forEach(left::add);
        draft.deletedUsers.forEach(each -> left.remove(principal(each)));
        if (now.isEmpty() || !left.isEmpty()) return;
        FileProblem problem = draft.acls.at().problem("no ACL would leave anybody Alter on the cluster, which managing"
                + " ACLs needs; list an administrator's ACL, or apply the file as a super user");
        if (!reported.authorizers().isEmpty()) throw problem;
        if (!isCallerSuperUser(now)) suspect(problem);
    }

    private void suspect(FileProblem problem) {
        // A reviewer's dry run learns less from the brokers than the real run will.
        if (draft.cluster.may(AclOperation.ALTER)) throw problem;
        draft.warn(problem.getMessage());
    }

    private boolean isSuperUser(String principal) {
        return reported.authorizers().stream().anyMatch(each -> each.superUsers().contains(principal));
    }

    /// Whether no broker is known to deny this once the plan is carried out.
    private boolean isAllowedAfter(String principal, AclOperation operation) {
        return reported.authorizers().stream().allMatch(each -> allowed(after, each, operation).test(principal));
    }

    /// Only a super user has a permission that no ACL gives. A dry run may come from somebody without permissions, and
    /// then says nothing about the user of the real run.
    private boolean isCallerSuperUser(Set<String> administrators) {
        TargetCluster cluster = draft.cluster;
        if (!cluster.may(AclOperation.ALTER)) return true;
        String name = cluster.loginName();
        if (name != null && !includes(administrators, principal(name))) return true;
        Set<String> acting = holders(before, AclOperation.CLUSTER_ACTION);
        return cluster.may(AclOperation.CLUSTER_ACTION)
                && administrators.stream().noneMatch(each -> includes(acting, each));
    }

    private static boolean includes(Set<String> principals, String principal) {
        return principals.contains(principal) || principals.contains(EVERYBODY);
    }

    private static String principal(String user) {
        return new PrincipalName(PrincipalName.USER, user).toString();
    }

    /// Returns the principals that these ACLs allow an operation on the cluster, from at least one address.
    private static Set<String> holders(Set<Acl> acls, AclOperation operation) {
        return ofCluster(acls).stream().map(Acl::principal).filter(allowed(acls, OwnAccess.DEFAULT, operation))
                .collect(Collectors.toCollection(TreeSet::new));
    }

    private static Predicate<String> allowed(Set<Acl> acls, OwnAccess broker, AclOperation operation) {
        List<Acl> ofCluster = ofCluster(acls);
        var authorizer = new Authorizer(Acls.of(ofCluster), Set.copyOf(broker.superUsers()), broker.isOpenWithoutAcl());
        List<String> hosts = Stream.concat(Stream.of("*"), ofCluster.stream().map(Acl::host)).distinct().toList();
        return principal -> hosts.stream().anyMatch(host -> authorizer.allows(
                new AclSubject(principal, host), operation, ResourceType.CLUSTER, ResourceType.CLUSTER_NAME));
    }

    private static List<Acl> ofCluster(Set<Acl> acls) {
        return acls.stream().filter(each -> each.resourceType() == ResourceType.CLUSTER.code()).toList();
    }
}
