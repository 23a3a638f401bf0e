package moldau.client.common.acl;

/// Whether an ACL allows or denies.
public enum AclPermissionType {
    UNKNOWN,
    ANY,
    DENY,
    ALLOW;

    /// Returns the type with this name, ignoring case.
    public static AclPermissionType fromString(String name) {
        for (AclPermissionType each : values()) if (each.name().equalsIgnoreCase(name)) return each;
        return UNKNOWN;
    }

    public static AclPermissionType fromCode(byte code) {
        return code > 0 && code < values().length ? values()[code] : UNKNOWN;
    }

    public byte code() {
        return (byte) ordinal();
    }

    public boolean isUnknown() {
        return this == UNKNOWN;
    }
}
