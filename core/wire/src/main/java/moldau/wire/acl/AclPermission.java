package moldau.wire.acl;

/// Whether an ACL allows or denies.
public enum AclPermission {
    /// A code that this version does not know.
    UNKNOWN(0),
    /// In a filter, matches any permission.
    ANY(1),
    DENY(2),
    ALLOW(3);

    private final byte code;

    AclPermission(int code) {
        this.code = (byte) code;
    }

    /// The number in requests and records.
    public byte code() {
        return code;
    }

    /// @return [#UNKNOWN] if there is none of that number
    public static AclPermission of(byte code) {
        return code > 0 && code < values().length ? values()[code] : UNKNOWN;
    }
}
