package moldau.client.common;

/// What a group of consumers is doing.
///
/// @deprecated [GroupState] is for groups of all types
@Deprecated
public enum ConsumerGroupState {
    UNKNOWN, PREPARING_REBALANCE, COMPLETING_REBALANCE, STABLE, DEAD, EMPTY, ASSIGNING, RECONCILING;

    /// By its name in the protocol, in any case.
    public static ConsumerGroupState parse(String name) {
        for (ConsumerGroupState each : values()) if (each.toString().equalsIgnoreCase(name)) return each;
        return UNKNOWN;
    }

    @Override
    public String toString() {
        return GroupState.valueOf(name()).toString();
    }
}
