package moldau.client.common;

/// Which replicas an election may choose.
public enum ElectionType {
    /// Only the first replica of the assignment.
    PREFERRED(0),
    /// Any running replica, even if that loses records.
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
