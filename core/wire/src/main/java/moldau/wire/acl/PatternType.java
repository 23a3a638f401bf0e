package moldau.wire.acl;

/// How an ACL's resource name is matched.
public enum PatternType {
    /// A code that this version does not know.
    UNKNOWN(0),
    /// In a filter, matches any pattern type.
    ANY(1),
    /// In a filter, matches every ACL that applies to the named resource.
    MATCH(2),
    /// Matches exactly this name, or every name if it is `*`.
    LITERAL(3),
    /// Matches every name with this prefix.
    PREFIXED(4);

    private final byte code;

    PatternType(int code) {
        this.code = (byte) code;
    }

    /// The number in requests and records.
    public byte code() {
        return code;
    }

    /// @return [#UNKNOWN] if there is none of that number
    public static PatternType of(byte code) {
        return code > 0 && code < values().length ? values()[code] : UNKNOWN;
    }
}
