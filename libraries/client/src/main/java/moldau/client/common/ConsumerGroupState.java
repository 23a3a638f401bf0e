package moldau.client.common;

/// The state of a group of consumers.
///
/// @deprecated Use [GroupState], which covers all types of groups.
@Deprecated
public enum ConsumerGroupState {
    UNKNOWN, PREPARING_REBALANCE, COMPLETING_REBALANCE, STABLE, DEAD, EMPTY, ASSIGNING, RECONCILING;

    /// Returns the state with this name, ignoring case.
    public static ConsumerGroupState parse(String name) {
        for (ConsumerGroupState each : values()) if (each.toString().equalsIgnoreCase(name)) return each;
        return UNKNOWN;
    }

    @Override
    public String toString() {
        return GroupState.valueOf(name()).toString();
    }
}
