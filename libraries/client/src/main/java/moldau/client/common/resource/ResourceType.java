package moldau.client.common.resource;

/// Of what kind a resource is.
public enum ResourceType {
    UNKNOWN,
    ANY,
    TOPIC,
    GROUP,
    CLUSTER,
    TRANSACTIONAL_ID,
    DELEGATION_TOKEN,
    USER;

    /// By its name, in any case.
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
