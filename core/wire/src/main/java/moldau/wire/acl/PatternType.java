package moldau.wire.acl;

/// How the name of a rule is meant.
public enum PatternType {
    /// Of a version that we do not know.
    UNKNOWN(0),
    /// In filters: however it is meant.
    ANY(1),
    /// In filters: whatever concerns the resource of that name.
    MATCH(2),
    /// That name, or every one if it is `*`.
    LITERAL(3),
    /// Every name that begins so.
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
