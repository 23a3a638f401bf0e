package moldau.client.common.acl;

import java.util.Objects;

/// Who may do what from where, or may not.
///
/// @param principal as `User:alice`; `User:*` for everybody
/// @param host an address, or `*`
public record AccessControlEntry(
        String principal, String host, AclOperation operation, AclPermissionType permissionType) {
    public AccessControlEntry {
        Objects.requireNonNull(principal, "principal");
        Objects.requireNonNull(host, "host");
        if (operation == AclOperation.ANY) throw new IllegalArgumentException("A rule is about one operation, not ANY");
        if (permissionType == AclPermissionType.ANY) {
            throw new IllegalArgumentException("A rule allows or denies; ANY is for filters");
        }
    }

    /// Matches this alone.
    public AccessControlEntryFilter toFilter() {
        return new AccessControlEntryFilter(principal, host, operation, permissionType);
    }

    public boolean isUnknown() {
        return operation.isUnknown() || permissionType.isUnknown();
    }
}
