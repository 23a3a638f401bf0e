package moldau.client.common.resource;

/// How the resource name of an ACL is matched.
public enum PatternType {
    UNKNOWN,
    ANY,
    /// In a filter, matches every ACL that applies to a resource of this name.
    MATCH,
    LITERAL,
    PREFIXED;

    /// Returns the type with this name, ignoring case.
    public static PatternType fromString(String name) {
        for (PatternType each : values()) if (each.name().equalsIgnoreCase(name)) return each;
        return UNKNOWN;
    }

    public static PatternType fromCode(byte code) {
        return code > 0 && code < values().length ? values()[code] : UNKNOWN;
    }

    public byte code() {
        return (byte) ordinal();
    }

    public boolean isUnknown() {
        return this == UNKNOWN;
    }

    /// Returns whether an ACL can have this type. The other types are only for filters.
    public boolean isSpecific() {
        return this == LITERAL || this == PREFIXED;
    }
}
