package moldau.cli.doctor;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import moldau.apply.AclRules;
import moldau.base.Endpoint;
import moldau.client.Refused;
import moldau.client.Unreachable;
import moldau.client.engine.admin.AclRow;
import moldau.client.engine.admin.AdminAcls;
import moldau.state.cluster.Acl;
import moldau.status.AclFlaws;
import moldau.wire.Errors;
import moldau.wire.acl.AclPermission;

/// Looks for stored ACLs that match no client.
final class AclCheck {
    private static final String STEP = "ACLs";
    private static final int SHOWN_MAX = 20;

    private AclCheck() {}

    /// Returns nothing for a cluster without an authorizer.
    ///
    /// @param settings of a broker; empty if they cannot be read
    static List<CheckResult> of(Requests requests, Endpoint at, Map<String, String> settings) {
        List<Acl> all;
        try {
            all = AclRules.acls(
                    requests.ask(at, requests.admin().acls().describeRequest(AclRow.ANY).map(AdminAcls::listed)));
        } catch (Refused | Unreachable e) {
            if (e instanceof Refused refused && refused.code() == Errors.SECURITY_DISABLED) return List.of();
            return List.of(CheckResult.skipped(STEP, "They cannot be read: " + e.getMessage()));
        }
        var flaws = new AclFlaws(() -> settings);
        List<CheckResult> found = all.stream()
                .flatMap(acl -> flaws.find(acl.principal(), acl.host()).map(flaw -> result(acl, flaw)).stream())
                .sorted(Comparator.comparing(CheckResult::status).reversed()).toList();
        if (found.isEmpty()) return List.of(CheckResult.ok(STEP, "Every ACL can match a client."));
        if (found.size() <= SHOWN_MAX) return found;
        var shown = new ArrayList<>(found.subList(0, SHOWN_MAX));
        shown.add(CheckResult.warning(STEP, "Further ACLs of this kind: " + (found.size() - SHOWN_MAX) + ".",
                "Correct those above, and run this command again."));
        return shown;
    }

    /// Reports an ineffective deny ACL as a failure, because nobody would notice it otherwise. An ineffective allow ACL
    /// is only a warning, because its client gets authorization errors.
    private static CheckResult result(Acl acl, AclFlaws.Flaw flaw) {
        var result = CheckResult.failed(STEP, AclRules.text(acl) + ", but " + flaw.text() + ".",
                "Add the corrected ACL with `moldau acl grant`, and remove this one with `moldau acl revoke`.");
        return flaw.isCertain() && acl.permissionType() == AclPermission.DENY.code() ? result : result.asWarning();
    }
}
