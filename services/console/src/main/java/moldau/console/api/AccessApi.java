package moldau.console.api;

import static moldau.http.CallerClients.explained;
import static moldau.http.CallerClients.ifAllowed;

import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import moldau.base.Addresses;
import moldau.base.audit.AuditEntry.Activity;
import moldau.base.audit.Resource;
import moldau.base.settings.Secret;
import moldau.client.Refused;
import moldau.client.engine.admin.AclRow;
import moldau.client.engine.admin.AdminAcls;
import moldau.client.engine.admin.BulkCall;
import moldau.client.engine.admin.UserAccount;
import moldau.http.Call;
import moldau.http.CallerClients;
import moldau.http.JsonBody;
import moldau.http.Refusal;
import moldau.http.Routes;
import moldau.status.AclFlaws;
import moldau.wire.Errors;
import moldau.wire.ScramMechanism;
import moldau.wire.acl.AclOperation;
import moldau.wire.acl.AclPermission;
import moldau.wire.acl.PatternType;
import moldau.wire.acl.PrincipalName;
import moldau.wire.acl.ResourceType;

/// The API for SCRAM users and ACLs. An ACL, called a rule here, has the fields of `moldau acl ls -o json`.
final class AccessApi {
    /// Values that are valid only in ACL filters. They are refused, because deleting an ACL with such a value would
    /// delete other ACLs too.
    private static final Set<String> VAGUE = Set.of("unknown", "any", "match");

    private final CallerClients cluster;

    AccessApi(CallerClients cluster) {
        this.cluster = cluster;
    }

    void answerOn(Routes routes) {
        routes.get("/api/access", explained(call -> SmallAnswer.send(call, ifAllowed(this::describe))))
                .get("/api/principal", AccessApi::principal)
                .post("/api/users", explained(this::setUser))
                .post("/api/users/delete", explained(this::removeUser))
                .post("/api/rules", explained(this::grant))
                .post("/api/rules/delete", explained(this::revoke));
    }

    /// Tells a form which principal a typed text means, so that its preview shows what would be stored.
    private static void principal(Call call) throws IOException {
        SmallAnswer.send(call, Map.of("principal", PrincipalName.typed(call.query("typed", "")).toString()));
    }

    private Map<String, Object> describe() {
        var users = new ArrayList<Map<String, Object>>();
        cluster.admin().users().describe(List.of()).forEach((name, mechanisms) -> users.add(Map.of("name", name,
                "mechanisms", mechanisms.keySet().stream().map(ScramMechanism::saslName).sorted().toList())));
        var answer = cluster.admin().acls().describeRequest(AclRow.ANY).await();
        boolean areObeyed = answer.errorCode() != Errors.SECURITY_DISABLED;
        var rules = new ArrayList<Map<String, Object>>();
        for (AclRow each : areObeyed ? AdminAcls.listed(answer) : List.<AclRow>of()) {
            rules.add(Map.of("principal", each.principal(), "host", each.host(), "name", each.resourceName(),
                    "permission", word(AclPermission.of(each.permissionType())),
                    "operation", word(AclOperation.of(each.operation())),
                    "resource", word(ResourceType.of(each.resourceType())),
                    "pattern", word(PatternType.of(each.patternType()))));
        }
        return Map.of("users", users, "rules", rules, "obeyed", areObeyed);
    }

    /// Creates a user or changes its password.
    private void setUser(Call call) throws IOException {
        JsonBody given = JsonBody.of(call.body());
        String name = given.text("name");
        call.audit().changes(Activity.UPDATE, new Resource("user", name));
        var password = new Secret(given.text("password"));
        var user = new UserAccount(cluster.admin(), name);
        if (user.exists() && !given.flag("replace")) throw new Refusal(409, "user " + name + " already exists");
        user.setPassword(password, false);
        SmallAnswer.send(call, Map.of());
    }

    private void removeUser(Call call) throws IOException {
        String name = JsonBody.of(call.body()).text("name");
        call.audit().changes(Activity.DELETE, new Resource("user", name));
        var user = new UserAccount(cluster.admin(), name);
        if (!user.exists()) throw new Refusal(404, "user " + name + " does not exist");
        List<AclRow> acls = user.allowAcls();
        boolean keepsAcls = !acls.isEmpty() && !user.areAclsSafeToDelete();
        user.removeCredentials();
        if (!keepsAcls) user.deleteAcls(acls);
        SmallAnswer.send(call, keepsAcls ? Map.of("keptAcls", acls.size()) : Map.of());
    }

    private void grant(Call call) throws IOException {
        var rules = rules(call, Activity.CREATE).stream().map(it -> new AclRow(it.resourceType(), it.resourceName(),
                it.patternType(), PrincipalName.typed(it.principal()).toString(), Addresses.forAcl(it.host()),
                it.operation(), it.permissionType())).toList();
        AclFlaws flaws = AclFlaws.of(cluster.admin());
        var warnings = new LinkedHashSet<String>();
        for (var each : rules) {
            flaws.find(each.principal(), each.host()).ifPresent(flaw -> {
                if (flaw.isCertain()) throw new Refusal(400, flaw.text());
                warnings.add(flaw.text());
            });
            AclFlaws.ofName(each.resourceType(), each.patternType(), each.resourceName()).ifPresent(warnings::add);
        }
        carryOut(cluster.admin().acls().create(rules, it -> it));
        SmallAnswer.send(call, warnings.isEmpty() ? Map.of() : Map.of("warning", String.join("; ", warnings)));
    }

    private void revoke(Call call) throws IOException {
        carryOut(cluster.admin().acls().delete(rules(call, Activity.DELETE), it -> it));
        SmallAnswer.send(call, Map.of());
    }

    private static List<AclRow> rules(Call call, Activity activity) throws IOException {
        List<JsonBody> rules = JsonBody.of(call.body()).objects("rules");
        if (rules.isEmpty()) throw new Refusal(400, "'rules' must contain at least one ACL");
        call.audit().changes(activity, new Resource("acl", rules.getFirst().text("name")).with("acls", rules.size()));
        return rules.stream().map(each -> new AclRow(
                named(ResourceType.values(), each, "resource").code(), each.text("name"),
                named(PatternType.values(), each, "pattern").code(), each.text("principal"), each.text("host", "*"),
                named(AclOperation.values(), each, "operation").code(),
                named(AclPermission.values(), each, "permission").code())).toList();
    }

    private static <E extends Enum<E>> E named(E[] all, JsonBody rule, String field) {
        String text = rule.text(field);
        for (E each : all) if (word(each).equals(text) && !VAGUE.contains(text)) return each;
        throw new Refusal(400, field + " must be one of " + String.join(", ",
                List.of(all).stream().map(AccessApi::word).filter(each -> !VAGUE.contains(each)).toList()));
    }

    private static String word(Enum<?> constant) {
        return constant.name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    private static void carryOut(BulkCall<AclRow, ?> change) {
        try {
            change.await().all();
        } catch (Refused refused) {
            if (refused.code() != Errors.SECURITY_DISABLED) throw refused;
            throw new Refusal(409, "ACLs are off: set authorizer.class.name on every node.");
        }
    }
}
