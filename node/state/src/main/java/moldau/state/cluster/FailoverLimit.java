package moldau.state.cluster;

import java.util.List;

/// Limits how many brokers fast failover may suspect at once. If more look unhealthy, the cause is probably an
/// overload, which each failover would make worse.
public final class FailoverLimit {
    private FailoverLimit() {}

    /// Whether these brokers are within the limit: a single one, at most a third of all, or at most half of all in one
    /// rack.
    ///
    /// @param serving the number of brokers in the cluster
    public static boolean allows(List<BrokerImage> ill, int serving) {
        if (ill.size() <= Math.max(1, serving / 3)) return true;
        String rack = ill.getFirst().rack();
        return rack != null && 2 * ill.size() <= serving && ill.stream().allMatch(each -> rack.equals(each.rack()));
    }
}
