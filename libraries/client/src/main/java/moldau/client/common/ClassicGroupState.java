package moldau.client.common;

/// The state of a classic group.
public enum ClassicGroupState {
    UNKNOWN, PREPARING_REBALANCE, COMPLETING_REBALANCE, STABLE, DEAD, EMPTY;

    /// Returns the state with this name, ignoring case.
    public static ClassicGroupState parse(String name) {
        for (ClassicGroupState each : values()) if (each.toString().equalsIgnoreCase(name)) return each;
        return UNKNOWN;
    }

    @Override
    public String toString() {
        return GroupState.valueOf(name()).toString();
    }
}
