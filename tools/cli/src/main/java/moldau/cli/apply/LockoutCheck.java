package moldau.cli.apply;

import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import moldau.state.access.AclSubject;
import moldau.state.access.Authorizer;
import moldau.state.cluster.Acl;
import moldau.state.cluster.Acls;
import moldau.wire.acl.AclOperation;
import moldau.wire.acl.PrincipalName;
import moldau.wire.acl.ResourceType;

/// Refuses a plan that may shut out the nodes or the last administrator, because no later run could undo it.
///
/// Brokers reveal neither their own principal nor `super.users`. So whoever has `ClusterAction` may be a node, and
/// whoever has no ACL at all may be a super user.
final class LockoutCheck {
    private static final String EVERYBODY = "User:*";

    private final PlanDraft draft;
    private final NodeLogins nodes;
    private final Set<Acl> before;
    private final Set<Acl> after;

    private LockoutCheck(PlanDraft draft) {
        this.draft = draft;
        this.nodes = new NodeLogins(draft.brokerSettings());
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
            if (!nodes.mayUse(each.mechanism())) continue;
            if (withAcls.contains(principal) && !includes(acting, principal)) continue;
            throw each.at().problem("the " + each.mechanism().saslName() + " credential of user " + each.user()
                    + " is not listed, but the nodes may log in with it; list it, or delete it with moldau user rm");
        }
    }

    private void checkAclsOfNodes() {
        Set<String> left = holders(after, AclOperation.CLUSTER_ACTION);
        for (String each : holders(before, AclOperation.CLUSTER_ACTION)) {
            boolean isLost = each.equals(EVERYBODY) ? left.isEmpty() : nodes.mayBe(each) && !includes(left, each);
            if (!isLost) continue;
            throw draft.acls.at().problem(each + " would lose ClusterAction on the cluster, which the nodes need if"
                    + " that is their principal; list its ACL, or remove it with moldau acl revoke");
        }
    }

    private void checkAdministrators() {
        Set<String> now = holders(before, AclOperation.ALTER);
        Set<String> left = holders(after, AclOperation.ALTER);
        draft.deletedUsers.forEach(each -> left.remove(principal(each)));
        if (now.isEmpty() || !left.isEmpty() || isCallerSuperUser(now)) return;
        throw draft.acls.at().problem("no ACL would leave anybody Alter on the cluster, which managing ACLs needs;"
                + " list an administrator's ACL, or apply the file as a super user");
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
        List<Acl> ofCluster = acls.stream().filter(each -> each.resourceType() == ResourceType.CLUSTER.code()).toList();
        var authorizer = new Authorizer(Acls.of(ofCluster), Set.of(), false);
        return ofCluster.stream().filter(each -> authorizer.allows(new AclSubject(each.principal(), each.host()),
                        operation, ResourceType.CLUSTER, ResourceType.CLUSTER_NAME))
                .map(Acl::principal).collect(Collectors.toCollection(TreeSet::new));
    }
}
