package moldau.broker.replica;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import moldau.broker.partition.Partition;
import moldau.broker.partition.Shard;
import moldau.replication.isr.Leading;
import moldau.wire.message.BrokerHeartbeatResponse.Wanted;

/// Gives up the pinned partitions that the controller asks for, without losing a record. On the shard's loop.
///
/// ```text
///            asked for a second,              all is
///            followers are close              committed
///   ASKED ───────────────────────► DRAINING ───────────► RELEASED ───► another broker leads
///                                      └─── takes too long ───┴──────► RESTING
/// ```
///
/// A handover rejects writes for a moment. So a topic that takes writes with `acks=0` is never handed over.
final class LeaderHandovers {
    /// How long the controller must keep asking. A broker that wakes from a pause is still suspected briefly, and
    /// should keep its partitions.
    private static final long REQUESTED_MS_MIN = 1_000;
    /// Followers that are further behind would keep producers waiting for too long.
    private static final long LAG_MS_MAX = 3_000;
    private static final long STAGE_MS_MAX = 4_000;
    /// The controller stops asking as soon as it has elected another leader, and the metadata follows a little later.
    private static final long METADATA_MS = 1_000;
    private static final long REST_MS = 30_000;

    private final Shard shard;
    private final PinnedTopics pins;
    private final Map<Partition, Attempt> attempts = new LinkedHashMap<>();

    private enum Stage { ASKED, DRAINING, RELEASED, RESTING, OVER }

    private record Attempt(Leading leading, Stage stage, long sinceMs) {}

    LeaderHandovers(Shard shard, PinnedTopics pins) {
        this.shard = shard;
        this.pins = pins;
    }

    boolean rejectsWrites(Partition partition) {
        return !attempts.isEmpty() && attempts.get(partition) instanceof Attempt it
                && (it.stage == Stage.DRAINING || it.stage == Stage.RELEASED);
    }

    void cancel(Partition partition) {
        if (rejectsWrites(partition)) enter(partition, Stage.OVER);
    }

    void cancelAll() {
        List.copyOf(attempts.keySet()).forEach(this::cancel);
    }

    /// @param wanted the partitions that the controller wants handed over, including those of other event loops
    void look(Set<Wanted> wanted, long nowMs) {
        for (Wanted each : wanted) {
            if (shard.held(each.topicId(), each.partitionIndex()) instanceof Partition it && it.isLeader()) {
                attempts.putIfAbsent(it, new Attempt(it.leading(), Stage.ASKED, nowMs));
            }
        }
        if (attempts.isEmpty()) return;
        // Buffered appends are written first, so that the log end offset includes them.
        shard.writeGathered();
        for (Partition each : List.copyOf(attempts.keySet())) {
            Attempt attempt = attempts.get(each);
            boolean isWanted = wanted.contains(new Wanted(each.topicId(), each.name().partition()));
            boolean leads = each.isLeader() && each.leading() == attempt.leading;
            Stage next = leads ? next(each, attempt, isWanted, nowMs) : Stage.OVER;
            if (next != attempt.stage) enter(each, next);
        }
    }

    private Stage next(Partition partition, Attempt attempt, boolean isWanted, long nowMs) {
        long forMs = nowMs - attempt.sinceMs;
        return switch (attempt.stage) {
            case ASKED -> {
                if (!isWanted) yield Stage.OVER;
                yield forMs >= REQUESTED_MS_MIN && mayDrain(partition, nowMs) ? drained(partition, 0) : Stage.ASKED;
            }
            case DRAINING -> isWanted ? drained(partition, forMs) : Stage.OVER;
            case RELEASED -> forMs < (isWanted ? STAGE_MS_MAX : METADATA_MS) ? Stage.RELEASED : Stage.RESTING;
            case RESTING, OVER -> forMs < REST_MS ? attempt.stage : Stage.OVER;
        };
    }

    private boolean mayDrain(Partition partition, long nowMs) {
        Leading leading = partition.leading();
        if (pins.takesUnacknowledgedWrites(partition)) return false;
        return leading.followersHaveAll() || !leading.isDeserted(nowMs, LeaseCheck.DESERTED_MS)
                && !leading.hasInSyncFollower(each -> leading.isLagging(each, nowMs, LAG_MS_MAX));
    }

    /// Writes that still wait for their commit would be sent again, and stored twice. That is accepted only if this
    /// broker's own disk is what they keep waiting for.
    private static Stage drained(Partition partition, long forMs) {
        Leading leading = partition.leading();
        if (leading.highWatermark() >= partition.log().endOffset()) return Stage.RELEASED;
        if (forMs < STAGE_MS_MAX) return Stage.DRAINING;
        return leading.followersHaveAll() ? Stage.RELEASED : Stage.RESTING;
    }

    private void enter(Partition partition, Stage stage) {
        Attempt before = attempts.remove(partition);
        if (before.stage == Stage.RELEASED) pins.takeBack(partition);
        if (stage != Stage.OVER) attempts.put(partition, new Attempt(before.leading, stage, shard.clock().nowMs()));
        if (stage == Stage.RELEASED) pins.release(partition);
    }

    boolean isIdle() {
        return attempts.isEmpty();
    }
}
