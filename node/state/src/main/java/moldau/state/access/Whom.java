package moldau.state.access;

import moldau.state.cluster.Acl;
import moldau.state.cluster.HostRange;

/// Whom a decision is about: rules name a principal and where it is.
///
/// @param principal type and name, such as `User:alice`
/// @param host its address, as sockets write it
public record Whom(String principal, String host) {
    private static final String ANYBODY = "User:*";

    boolean isMeantBy(Acl acl) {
        return (acl.principal().equals(ANYBODY) || acl.principal().equals(principal))
                && isHost(acl.host());
    }

    private boolean isHost(String rule) {
        if (rule.equals(Acl.ANY) || rule.equals(host)) return true;
        HostRange range = HostRange.of(rule);
        return range != null && range.has(host);
    }
}
