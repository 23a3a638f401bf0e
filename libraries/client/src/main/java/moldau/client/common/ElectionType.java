package moldau.client.common;

/// Who may be elected.
public enum ElectionType {
    /// The replica that is named first.
    PREFERRED(0),
    /// Anybody, though records may be lost with it.
    UNCLEAN(1);

    public final byte value;

    ElectionType(int value) {
        this.value = (byte) value;
    }

    public static ElectionType valueOf(byte value) {
        for (ElectionType each : values()) if (each.value == value) return each;
        throw new IllegalArgumentException("Value " + value + " must be one of 0 (preferred) and 1 (unclean)");
    }
}
