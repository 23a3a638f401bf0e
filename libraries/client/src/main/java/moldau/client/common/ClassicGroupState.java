package moldau.client.common;

/// What a group of the classic protocol is doing.
public enum ClassicGroupState {
    UNKNOWN, PREPARING_REBALANCE, COMPLETING_REBALANCE, STABLE, DEAD, EMPTY;

    /// By its name in the protocol, in any case.
    public static ClassicGroupState parse(String name) {
        for (ClassicGroupState each : values()) if (each.toString().equalsIgnoreCase(name)) return each;
        return UNKNOWN;
    }

    @Override
    public String toString() {
        return GroupState.valueOf(name()).toString();
    }
}
