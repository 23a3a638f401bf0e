package moldau.client.admin;

/// The SCRAM mechanisms.
public enum ScramMechanism {
    UNKNOWN,
    SCRAM_SHA_256,
    SCRAM_SHA_512;

    public static ScramMechanism fromType(byte type) {
        return type > 0 && type < values().length ? values()[type] : UNKNOWN;
    }

    /// Returns the mechanism with this name, such as `SCRAM-SHA-256`.
    public static ScramMechanism fromMechanismName(String name) {
        for (ScramMechanism each : values()) if (each.mechanismName().equals(name)) return each;
        return UNKNOWN;
    }

    public String mechanismName() {
        return name().replace('_', '-');
    }

    public byte type() {
        return (byte) ordinal();
    }
}
