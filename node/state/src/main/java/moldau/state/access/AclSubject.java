package moldau.state.access;

import moldau.state.cluster.Acl;
import moldau.state.cluster.HostRange;

/// The client that is being authorized: its principal, host and groups, against which ACLs are matched.
///
/// @param principal type and name, such as `User:alice`
/// @param host its IP address as text
public record AclSubject(String principal, String host, UserGroups groups) {
    static final String ANYBODY = "User:*";

    /// Somebody who is in no group.
    public AclSubject(String principal, String host) {
        this(principal, host, UserGroups.NONE);
    }

    boolean matches(Acl acl) {
        return (acl.principal().equals(ANYBODY) || acl.principal().equals(principal) || groups.match(acl))
                && isHost(acl.host());
    }

    private boolean isHost(String rule) {
        if (rule.equals(Acl.ANY) || rule.equals(host)) return true;
        HostRange range = HostRange.of(rule);
        return range != null && range.has(host);
    }
}
