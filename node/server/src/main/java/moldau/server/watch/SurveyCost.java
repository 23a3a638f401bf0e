package moldau.server.watch;

import java.util.Arrays;
import java.util.Collection;
import moldau.balance.plan.ClusterLayout.Broker;
import moldau.balance.plan.ClusterLayout.Presence;

/// Estimates how much work the balancer's survey is for the cluster, from the durations of the latest surveys.
///
/// A large cluster makes every survey slow. A fault, such as the election of a controller, delays only one or two, and
/// the balancer is needed most right after it. So the cost is the shortest of the last three durations.
final class SurveyCost {
    private final long[] latestMs = new long[3];
    private int next;

    /// Ignores a survey that a broker did not answer, because its duration is that of a timeout.
    void add(long tookMs, Collection<Broker> brokers) {
        if (brokers.stream().anyMatch(each -> each.presence() == Presence.SILENT)) return;
        latestMs[next] = tookMs;
        next = (next + 1) % latestMs.length;
    }

    /// Returns 0 until three surveys have counted.
    long ms() {
        return Arrays.stream(latestMs).min().orElseThrow();
    }
}
