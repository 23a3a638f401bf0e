package moldau.state.access;

import moldau.state.cluster.Acl;
import moldau.state.cluster.HostRange;

/// Whom a decision is about: rules name a principal or one of its groups, and where it is.
///
/// @param principal type and name, such as `User:alice`
/// @param host its address, as sockets write it
public record Whom(String principal, String host, UserGroups groups) {
    private static final String ANYBODY = "User:*";

    /// Somebody who is in no group.
    public Whom(String principal, String host) {
        this(principal, host, UserGroups.NONE);
    }

    boolean isMeantBy(Acl acl) {
        return (acl.principal().equals(ANYBODY) || acl.principal().equals(principal) || groups.areMeantBy(acl))
                && isHost(acl.host());
    }

    private boolean isHost(String rule) {
        if (rule.equals(Acl.ANY) || rule.equals(host)) return true;
        HostRange range = HostRange.of(rule);
        return range != null && range.has(host);
    }
}
