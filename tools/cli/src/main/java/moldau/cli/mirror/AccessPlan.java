package moldau.cli.mirror;

import java.math.BigDecimal;
import java.util.List;
import java.util.Map;
import java.util.Set;
import moldau.broker.mirror.AclChanges;
import moldau.broker.mirror.QuotaChanges;
import moldau.client.Refused;
import moldau.client.engine.admin.AclRow;
import moldau.client.engine.admin.ClusterAdmin;
import moldau.state.cluster.Acl;
import moldau.wire.Errors;
import moldau.wire.acl.AclOperation;
import moldau.wire.acl.AclPermission;
import moldau.wire.acl.PatternType;
import moldau.wire.acl.ResourceType;
import moldau.wire.message.DescribeAclsResponse;
import moldau.wire.message.DescribeClientQuotasResponse;
import moldau.wire.mirror.MirrorDefinition;

/// The part of a [MirrorPlan] that compares ACLs and quotas.
record AccessPlan(ClusterAdmin source, ClusterAdmin target, MirrorDefinition mirror, ClusterTopics local,
        PlanFindings found) {
    /// @param coming the topics that the mirror is about to create
    void acls(List<String> coming, String authorizer) {
        DescribeAclsResponse theirs = source.acls().describeRequest(AclRow.ANY).await();
        if (theirs.errorCode() == Errors.SECURITY_DISABLED) return;
        DescribeAclsResponse ours = target.acls().describeRequest(AclRow.ANY).await();
        if (ours.errorCode() != Errors.SECURITY_DISABLED) Refused.check(ours.errorCode(), "this cluster", null);
        var here = new AclChanges.Here(local, coming, authorizer, AclChanges.acls(ours));
        for (Acl each : AclChanges.of(mirror, theirs, here, Set.of(), found.notes).created()) {
            found.change("create " + text(each), text(each) + ", which only the source has");
        }
    }

    private static String text(Acl acl) {
        return "ACL " + AclPermission.of(acl.permissionType()) + ' ' + AclOperation.of(acl.operation()) + " on "
                + ResourceType.of(acl.resourceType()) + ' ' + acl.resourceName()
                + (acl.patternType() == PatternType.PREFIXED.code() ? "*" : "") + " for " + acl.principal() + " from "
                + acl.host();
    }

    void quotas() {
        DescribeClientQuotasResponse theirs = quotas(source);
        DescribeClientQuotasResponse ours = quotas(target);
        Refused.check(ours.errorCode(), "this cluster", null);
        Map<QuotaChanges.Quota, Double> present = QuotaChanges.quotas(ours);
        QuotaChanges.of(mirror, theirs, local, present::get, Set.of(), found.notes).values().forEach((quota, value) -> {
            String number = BigDecimal.valueOf(value).stripTrailingZeros().toPlainString();
            found.change("set quota " + quota + " to " + number);
            if (mirror.phase().isOver()) found.notes.notCopied(quota + ", which differs here");
        });
    }

    private static DescribeClientQuotasResponse quotas(ClusterAdmin admin) {
        try {
            return admin.quotas().describeRequest(List.of(), false).await();
        } catch (Refused e) {
            if (e.code() != Errors.UNSUPPORTED_VERSION) throw e;
            return QuotaChanges.UNSUPPORTED;
        }
    }
}
