package moldau.state.access;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import moldau.state.cluster.Acl;
import moldau.state.cluster.Acls;
import moldau.wire.acl.AclOperation;
import moldau.wire.acl.AclPermission;
import moldau.wire.acl.PatternType;
import moldau.wire.acl.ResourceType;

/// Decides as Kafka's StandardAuthorizer does (KIP-801):
///
/// ```text
///   a super user                                may do everything
///   a rule that fits and denies                 no, whatever allows it
///   a rule that fits and allows                 yes
///   rules about the resource, and none fits     no
///   no rule about the resource                  as allow.everyone.if.no.acl.found says
/// ```
///
/// @param superUsers principals, such as `User:admin`
/// @param isOpen `allow.everyone.if.no.acl.found`
public record Authorizer(Acls acls, Set<String> superUsers, boolean isOpen) {
    /// An arbitrary resource name, used to test whether a principal may access resources that have no ACL of their own.
    private static final String ANY_NAME = "hardcode";

    public boolean allows(AclSubject subject, AclOperation operation, ResourceType type, String name) {
        return decide(subject, operation, type, name).isAllowed();
    }

    public Verdict decide(AclSubject subject, AclOperation operation, ResourceType type, String name) {
        if (superUsers.contains(subject.principal())) return Verdict.SUPER;
        var search = new Search(subject, operation);
        acls.concerning(type, name, search::see);
        if (search.denying != null) return new Verdict(false, Verdict.Reason.RULE, search.denying);
        if (search.allowing != null) return new Verdict(true, Verdict.Reason.RULE, search.allowing);
        return search.sawAny ? Verdict.UNMENTIONED : new Verdict(isOpen, Verdict.Reason.NO_RULE_AT_ALL, null);
    }

    private static final class Search {
        final AclSubject subject;
        final AclOperation operation;
        boolean sawAny;
        Acl allowing;
        Acl denying;

        Search(AclSubject subject, AclOperation operation) {
            this.subject = subject;
            this.operation = operation;
        }

        void see(Acl acl) {
            sawAny = true;
            boolean denies = acl.permissionType() != AclPermission.ALLOW.code();
            if (denies ? denying != null : allowing != null) return;
            if (!covers(AclOperation.of(acl.operation()), operation, denies) || !subject.matches(acl)) return;
            if (denies) denying = acl;
            else allowing = acl;
        }
    }

    /// Whether an ACL's operation covers the requested one. ALLOW for READ, WRITE, DELETE or ALTER implies DESCRIBE,
    /// and for ALTER_CONFIGS implies DESCRIBE_CONFIGS. DENY implies nothing.
    static boolean covers(AclOperation given, AclOperation asked, boolean denies) {
        if (given == AclOperation.ALL || given == asked) return true;
        if (denies) return false;
        return switch (asked) {
            case DESCRIBE -> switch (given) {
                case READ, WRITE, DELETE, ALTER -> true;
                default -> false;
            };
            case DESCRIBE_CONFIGS -> given == AclOperation.ALTER_CONFIGS;
            default -> false;
        };
    }

    /// Whether the operation is allowed on at least one resource of the type (KIP-679): some pattern is allowed, and
    /// not fully covered by a DENY.
    public boolean allowsAny(AclSubject subject, AclOperation operation, ResourceType type) {
        if (allows(subject, operation, type, ANY_NAME)) return true;
        var allowed = new ArrayList<Acl>();
        var denied = new ArrayList<Acl>();
        acls.eachPattern((pattern, about) -> {
            if (pattern.resourceType() == type.code()) sort(about, subject, operation, allowed, denied);
        });
        if (denied.stream().anyMatch(Authorizer::isAboutAll)) return false;
        if (allowed.stream().anyMatch(Authorizer::isAboutAll)) return true;
        var names = new HashSet<String>();
        var beginnings = new HashSet<String>();
        for (Acl acl : denied) (isPrefixed(acl) ? beginnings : names).add(acl.resourceName());
        return allowed.stream().anyMatch(acl -> (isPrefixed(acl) || !names.contains(acl.resourceName()))
                && !beginsWithAny(acl.resourceName(), beginnings));
    }

    private static void sort(
            List<Acl> acls, AclSubject subject, AclOperation operation, List<Acl> allowed, List<Acl> denied) {
        for (Acl acl : acls) {
            boolean fits = acl.operation() == operation.code() || acl.operation() == AclOperation.ALL.code();
            if (!fits || !subject.matches(acl)) continue;
            (acl.permissionType() == AclPermission.ALLOW.code() ? allowed : denied).add(acl);
        }
    }

    private static boolean isPrefixed(Acl acl) {
        return acl.patternType() == PatternType.PREFIXED.code();
    }

    private static boolean isAboutAll(Acl acl) {
        return !isPrefixed(acl) && acl.resourceName().equals(Acl.ANY);
    }

    private static boolean beginsWithAny(String name, Set<String> beginnings) {
        if (beginnings.isEmpty()) return false;
        for (int end = 0; end <= name.length(); end++) if (beginnings.contains(name.substring(0, end))) return true;
        return false;
    }
}
