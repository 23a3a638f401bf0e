package moldau.client.common.resource;

/// How the name in a rule is meant.
public enum PatternType {
    UNKNOWN,
    ANY,
    /// In filters: every rule that holds for a resource of the name.
    MATCH,
    LITERAL,
    PREFIXED;

    /// By its name, in any case.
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

    /// Whether a rule can have it, and not filters alone.
    public boolean isSpecific() {
        return this == LITERAL || this == PREFIXED;
    }
}
