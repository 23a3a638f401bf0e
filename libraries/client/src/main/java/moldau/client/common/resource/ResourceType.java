package moldau.client.common.resource;

/// The types of resources that ACLs protect.
public enum ResourceType {
    UNKNOWN,
    ANY,
    TOPIC,
    GROUP,
    CLUSTER,
    TRANSACTIONAL_ID,
    DELEGATION_TOKEN,
    USER;

    /// Returns the type with this name, ignoring case.
    public static ResourceType fromString(String name) {
        for (ResourceType each : values()) if (each.name().equalsIgnoreCase(name)) return each;
        return UNKNOWN;
    }

    public static ResourceType fromCode(byte code) {
        return code > 0 && code < values().length ? values()[code] : UNKNOWN;
    }

    public byte code() {
        return (byte) ordinal();
    }

    public boolean isUnknown() {
        return this == UNKNOWN;
    }
}
