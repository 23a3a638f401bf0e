package moldau.balance;

import java.util.HashMap;
import java.util.Map;
import java.util.function.Predicate;
import moldau.balance.plan.ClusterLayout;
import moldau.client.TopicPartition;

/// What successive surveys tell about each partition: how fast it is written, and whether its replicas have changed.
public final class PartitionHistory {
    /// A burst that is much shorter than this time hardly counts as traffic.
    private static final double SMOOTHING_MS = 5 * 60_000;
    private static final long SAMPLE_MS_LEAST = 1_000;

    private static final class Seen {
        int replicasHash;
        int leader = -1;
        long bytes = ClusterLayout.UNKNOWN;
        long sampledMs;
        long measuredMs;
        double bytesPerSecond;
        long survey;
    }

    private final Map<TopicPartition, Seen> seen = new HashMap<>();
    private long surveys;

    /// @param isExpected whether the caller knows of a change of this partition
    /// @return whether somebody else has changed the replicas of a partition since the last survey
    public boolean see(ClusterLayout layout, long nowMs, Predicate<TopicPartition> isExpected) {
        surveys++;
        boolean isChanged = false;
        for (ClusterLayout.Partition each : layout.partitions()) {
            Seen it = seen.computeIfAbsent(each.name(), _ -> new Seen());
            int hash = each.replicas().hashCode();
            isChanged |= it.survey > 0 && it.replicasHash != hash && !isExpected.test(each.name());
            it.replicasHash = hash;
            it.survey = surveys;
            sample(it, each, nowMs);
        }
        if (seen.size() > layout.partitions().size()) seen.values().removeIf(each -> each.survey != surveys);
        return isChanged;
    }

    /// Traffic is the growth of the leader's log. An interval in which the log has shrunk, or the leader has changed,
    /// says nothing about it.
    private static void sample(Seen it, ClusterLayout.Partition partition, long nowMs) {
        long elapsedMs = nowMs - it.sampledMs;
        if (it.bytes >= 0 && elapsedMs < SAMPLE_MS_LEAST) return;
        ClusterLayout.Stored stored = partition.storedOn(partition.leader());
        long bytes = stored == null ? ClusterLayout.UNKNOWN : stored.bytes();
        if (it.bytes >= 0 && bytes >= it.bytes && it.leader == partition.leader()) {
            it.measuredMs += elapsedMs;
            double weight = Math.min(1, elapsedMs / Math.min(SMOOTHING_MS, it.measuredMs));
            it.bytesPerSecond += weight * ((bytes - it.bytes) * 1_000.0 / elapsedMs - it.bytesPerSecond);
        }
        it.bytes = bytes;
        it.leader = partition.leader();
        it.sampledMs = nowMs;
    }

    /// The bytes per second that are written to a partition; 0 until two surveys have seen it.
    public long traffic(TopicPartition partition) {
        return seen.get(partition) instanceof Seen it ? Math.round(it.bytesPerSecond) : 0;
    }
}
