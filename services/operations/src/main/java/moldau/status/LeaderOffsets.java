package moldau.status;

import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import moldau.client.engine.admin.ClusterAdmin;
import moldau.client.TopicPartition;
import moldau.client.Unreachable;
import moldau.client.net.Wait;

/// Lists offsets for display. Partitions whose leader does not respond are left out, instead of delaying the result for
/// a minute.
public final class LeaderOffsets {
    /// The leader of a new partition, or a new leader, is ready within this time.
    private static final long RETRY_MS = 2_000;

    private LeaderOffsets() {}

    /// Returns the offsets of those partitions whose leaders respond. Blocks.
    ///
    /// @param which [AdminOffsets#EARLIEST] or [AdminOffsets#LATEST]
    public static Map<TopicPartition, Long> of(ClusterAdmin admin, Collection<TopicPartition> partitions, long which) {
        var found = new HashMap<TopicPartition, Long>();
        var left = new HashMap<TopicPartition, Long>();
        for (TopicPartition each : partitions) left.put(each, which);
        Wait wait = admin.waiting().upTo(RETRY_MS);
        while (!left.isEmpty()) {
            try {
                admin.offsets().ofReadyLeaders(left, (byte) 0).forEach((each, at) -> found.put(each, at.offset()));
            } catch (Unreachable e) {
                // A leader has left the cluster since the metadata was read.
                if (e.isInterruption()) throw e;
            }
            left.keySet().removeAll(found.keySet());
            if (left.isEmpty() || !wait.again()) break;
        }
        return found;
    }
}
