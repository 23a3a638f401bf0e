package moldau.client.common.acl;

import java.util.Objects;

/// A filter for ACL entries.
///
/// @param principal null matches any
/// @param host null matches any
public record AccessControlEntryFilter(
        String principal, String host, AclOperation operation, AclPermissionType permissionType) {
    public static final AccessControlEntryFilter ANY =
            new AccessControlEntryFilter(null, null, AclOperation.ANY, AclPermissionType.ANY);

    public AccessControlEntryFilter {
        Objects.requireNonNull(operation, "operation");
        Objects.requireNonNull(permissionType, "permissionType");
    }

    public boolean isUnknown() {
        return operation.isUnknown() || permissionType.isUnknown();
    }

    public boolean matches(AccessControlEntry other) {
        return (principal == null || principal.equals(other.principal()))
                && (host == null || host.equals(other.host()))
                && (operation == AclOperation.ANY || operation == other.operation())
                && (permissionType == AclPermissionType.ANY || permissionType == other.permissionType());
    }

    public boolean matchesAtMostOne() {
        return findIndefiniteField() == null;
    }

    /// Describes a field that can match more than one value, or returns null if there is none.
    public String findIndefiniteField() {
        if (principal == null) return "There is no principal";
        if (host == null) return "There is no host";
        if (operation == AclOperation.ANY || operation.isUnknown()) return "The operation is " + operation;
        boolean isOpen = permissionType == AclPermissionType.ANY || permissionType.isUnknown();
        return isOpen ? "The type of the permission is " + permissionType : null;
    }
}
