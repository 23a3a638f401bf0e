package moldau.state.access;

import java.util.ArrayList;
import java.util.List;
import moldau.state.cluster.Acl;
import moldau.wire.acl.AclOperation;
import moldau.wire.acl.AclPermission;
import moldau.wire.acl.ResourceType;

/// Who may read one topic, apart from the super users: the clients of an allowing rule that no denying rule has.
public final class Readership {
    private static final Clients EVERYBODY = new Clients(AclSubject.ANYBODY, Acl.ANY);

    private final List<Clients> allowed = new ArrayList<>();
    private final List<Clients> denied = new ArrayList<>();

    /// The clients that one rule is about.
    private record Clients(String principal, String host) {
        boolean include(Clients others) {
            return (principal.equals(AclSubject.ANYBODY) || principal.equals(others.principal))
                    && (host.equals(Acl.ANY) || host.equals(others.host));
        }

        boolean mayOverlap(Clients others) {
            return !isOneUser() || !others.isOneUser() || principal.equals(others.principal);
        }

        private boolean isOneUser() {
            return !principal.equals(AclSubject.ANYBODY) && !principal.startsWith(Acl.GROUP);
        }
    }

    private Readership() {}

    public static Readership of(Authorizer rules, String topic) {
        var acls = new ArrayList<Acl>();
        rules.acls().concerning(ResourceType.TOPIC, topic, acls::add);
        var readers = new Readership();
        if (acls.isEmpty() && rules.isOpen()) readers.allowed.add(EVERYBODY);
        for (Acl each : acls) {
            boolean denies = each.permissionType() != AclPermission.ALLOW.code();
            var clients = new Clients(each.principal(), each.host());
            boolean isSuper = clients.isOneUser() && rules.superUsers().contains(each.principal());
            if (isSuper || !Authorizer.covers(AclOperation.of(each.operation()), AclOperation.READ, denies)) continue;
            (denies ? readers.denied : readers.allowed).add(clients);
        }
        return readers;
    }

    /// Whether the rules prove that each of these readers is one of the `others`. Rules do not say who is in a group,
    /// so the answer can be false although it is so.
    public boolean isWithin(Readership others) {
        for (Clients each : allowed) {
            if (includes(denied, each)) continue;
            if (!includes(others.allowed, each)) return false;
            for (Clients barred : others.denied) if (barred.mayOverlap(each) && !includes(denied, barred)) return false;
        }
        return true;
    }

    private static boolean includes(List<Clients> rules, Clients clients) {
        return rules.stream().anyMatch(each -> each.include(clients));
    }
}
