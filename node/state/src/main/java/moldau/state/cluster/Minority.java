package moldau.state.cluster;

import java.util.List;

/// Says how many brokers may be suspects at once. If more look ill, the cause is probably an overload, to which each
/// failover would add.
public final class Minority {
    private Minority() {}

    /// Whether these are one broker, at most a third of all, or in one rack that has at most half of all.
    ///
    /// @param serving how many brokers there are
    public static boolean is(List<BrokerImage> ill, int serving) {
        if (ill.size() <= Math.max(1, serving / 3)) return true;
        String rack = ill.getFirst().rack();
        return rack != null && 2 * ill.size() <= serving && ill.stream().allMatch(each -> rack.equals(each.rack()));
    }
}
