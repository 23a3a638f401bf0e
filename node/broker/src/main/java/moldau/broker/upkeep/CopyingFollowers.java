package moldau.broker.upkeep;

import java.util.HashMap;
import java.util.Map;
import moldau.broker.partition.Partition;
import moldau.broker.partition.Shard;

/// Keeps a leader's compaction from removing the tombstones and markers that a running follower has yet to copy. That
/// follower would have to begin again, and a long copy might never end. On the shard's loop.
///
/// Nothing waits for a broker that is down or a copy that is stuck, so these cannot hold up the erasure of a key.
final class CopyingFollowers {
    private static final long STUCK_MS = 3_600_000;

    private final Shard shard;
    /// Of the followers that were behind at their partition's last compaction.
    private final Map<Follower, Position> positions = new HashMap<>();

    private record Follower(Partition partition, int broker) {}

    private record Position(long endOffset, long sinceMs) {}

    CopyingFollowers(Shard shard) {
        this.shard = shard;
    }

    /// The offset from which the next compaction of the partition removes no tombstone and no marker.
    long neededFrom(Partition partition) {
        positions.keySet().removeIf(each -> !each.partition.isLeader());
        long from = Long.MAX_VALUE;
        if (!partition.isLeader()) return from;
        for (int broker : partition.leading().replicas().replicas()) {
            var follower = new Follower(partition, broker);
            long end = partition.leading().endOffsetOf(broker);
            if (end >= partition.log().highWatermark() || !shard.image().isActive(broker)) positions.remove(follower);
            else if (!isStuck(follower, end)) from = Math.min(from, end);
        }
        // A follower that is behind earlier tombstone removals would restart its copy after any new one, so none is
        // allowed.
        return from < partition.log().purges().endOffset() ? 0 : from;
    }

    private boolean isStuck(Follower follower, long endOffset) {
        long nowMs = shard.clock().nowMs();
        Position position = positions.merge(follower, new Position(endOffset, nowMs),
                (before, now) -> before.endOffset == endOffset ? before : now);
        return nowMs - position.sinceMs > STUCK_MS;
    }
}
