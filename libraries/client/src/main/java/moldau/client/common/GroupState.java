package moldau.client.common;

import java.util.Set;

/// The state of a group.
public enum GroupState {
    UNKNOWN("Unknown"),
    PREPARING_REBALANCE("PreparingRebalance"),
    COMPLETING_REBALANCE("CompletingRebalance"),
    STABLE("Stable"),
    DEAD("Dead"),
    EMPTY("Empty"),
    ASSIGNING("Assigning"),
    RECONCILING("Reconciling"),
    NOT_READY("NotReady");

    private final String text;

    GroupState(String text) {
        this.text = text;
    }

    /// Returns the state with this name, ignoring case.
    public static GroupState parse(String name) {
        for (GroupState each : values()) if (each.text.equalsIgnoreCase(name)) return each;
        return UNKNOWN;
    }

    /// Returns the states that a group of this type can have.
    public static Set<GroupState> groupStatesForType(GroupType type) {
        return switch (type) {
            case CLASSIC -> Set.of(PREPARING_REBALANCE, COMPLETING_REBALANCE, STABLE, DEAD, EMPTY);
            case CONSUMER -> Set.of(PREPARING_REBALANCE, COMPLETING_REBALANCE, STABLE, DEAD, EMPTY, ASSIGNING,
                    RECONCILING);
            case SHARE -> Set.of(STABLE, DEAD, EMPTY);
            case STREAMS -> Set.of(STABLE, DEAD, EMPTY, ASSIGNING, RECONCILING, NOT_READY);
            case UNKNOWN -> throw new IllegalArgumentException("A group of an unknown type has no known states.");
        };
    }

    @Override
    public String toString() {
        return text;
    }
}
