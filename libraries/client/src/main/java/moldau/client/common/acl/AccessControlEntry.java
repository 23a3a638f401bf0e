package moldau.client.common.acl;

import java.util.Objects;

/// The part of an ACL that allows or denies an operation to a principal on a host.
///
/// @param principal such as `User:alice`, or `User:*` for all users
/// @param host an address, or `*`
public record AccessControlEntry(
        String principal, String host, AclOperation operation, AclPermissionType permissionType) {
    public AccessControlEntry {
        Objects.requireNonNull(principal, "principal");
        Objects.requireNonNull(host, "host");
        if (operation == AclOperation.ANY) {
            throw new IllegalArgumentException("An ACL cannot have the operation ANY, which is only for filters");
        }
        if (permissionType == AclPermissionType.ANY) {
            throw new IllegalArgumentException("An ACL must be ALLOW or DENY; ANY is only for filters");
        }
    }

    /// Returns a filter that matches only this entry.
    public AccessControlEntryFilter toFilter() {
        return new AccessControlEntryFilter(principal, host, operation, permissionType);
    }

    public boolean isUnknown() {
        return operation.isUnknown() || permissionType.isUnknown();
    }
}
