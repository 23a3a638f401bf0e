package moldau.client.common.acl;

/// Whether a rule allows or forbids.
public enum AclPermissionType {
    UNKNOWN,
    ANY,
    DENY,
    ALLOW;

    /// By its name, in any case.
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
