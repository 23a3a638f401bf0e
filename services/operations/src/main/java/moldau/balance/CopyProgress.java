package moldau.balance;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import moldau.balance.plan.ClusterLayout;
import moldau.client.TopicPartition;

/// Notices reassignments whose new replicas do not come closer to the leader.
final class CopyProgress {
    /// After this time without progress, the throttle may be below what producers write.
    private static final long TOO_SLOW_MS = 60_000;
    private static final long STALLED_MS = 10 * 60_000;

    /// @param bytesLeft the least that was left so far
    /// @param sinceMs when that was
    /// @param countedMs when the move was last reported as too slow
    private record Best(long bytesLeft, long sinceMs, long countedMs) {}

    private final Map<TopicPartition, Best> best = new HashMap<>();

    /// The bytes that the new replicas of a reassignment still have to copy.
    static long bytesLeft(ClusterLayout.Partition partition) {
        return partition.reassigning().adding().stream().mapToLong(partition::bytesMissingOn).sum();
    }

    /// Returns whether one of the moves has made no progress for another minute.
    boolean see(ClusterLayout layout, Set<TopicPartition> moving, long nowMs) {
        best.keySet().retainAll(moving);
        boolean isTooSlow = false;
        for (TopicPartition each : moving) {
            long left = bytesLeft(layout.partition(each));
            Best before = best.get(each);
            if (before == null || left < before.bytesLeft) {
                best.put(each, new Best(left, nowMs, nowMs));
            } else if (nowMs - before.countedMs >= TOO_SLOW_MS) {
                // Measure further progress against the current backlog, which may have grown.
                best.put(each, new Best(left, before.sinceMs, nowMs));
                isTooSlow = true;
            }
        }
        return isTooSlow;
    }

    List<TopicPartition> stalled(long nowMs) {
        return best.entrySet().stream().filter(each -> nowMs - each.getValue().sinceMs >= STALLED_MS)
                .map(Map.Entry::getKey).sorted().toList();
    }
}
