package moldau.replication.leader;

import static moldau.replication.leader.HandoverStage.ASKED;
import static moldau.replication.leader.HandoverStage.DRAINING;
import static moldau.replication.leader.HandoverStage.NONE;
import static moldau.replication.leader.HandoverStage.RELEASED;
import static moldau.replication.leader.HandoverStage.RESTING;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import moldau.replication.isr.Leading;
import moldau.wire.message.BrokerHeartbeatResponse.Wanted;

/// Gives up the pinned partitions that the controller asks for. Apache Kafka would not move them, so a handover that
/// would lose a record fails instead.
///
/// A handover rejects writes for a moment. So a topic that takes writes with `acks=0` is never handed over.
final class LeaderHandovers<P extends LedPartition> {
    private final LeaderHost<P> host;
    private final PinnedTopics pins;
    private final Map<P, Attempt> attempts = new LinkedHashMap<>();

    private record Attempt(Leading leading, HandoverStage stage, long sinceMs) {}

    LeaderHandovers(LeaderHost<P> host, PinnedTopics pins) {
        this.host = host;
        this.pins = pins;
    }

    HandoverStage stage(P partition) {
        return !attempts.isEmpty() && attempts.get(partition) instanceof Attempt it ? it.stage : NONE;
    }

    void cancel(P partition, long nowMs) {
        if (stage(partition).stopsWrites()) enter(partition, NONE, nowMs);
    }

    void cancelAll(long nowMs) {
        for (P each : List.copyOf(attempts.keySet())) cancel(each, nowMs);
    }

    /// @param wanted the partitions that the controller wants handed over, including those of other event loops
    void check(Set<Wanted> wanted, long nowMs) {
        for (Wanted each : wanted) {
            P partition = host.led(each.topicId(), each.partitionIndex());
            if (partition != null && stage(partition) == NONE) enter(partition, ASKED, nowMs);
        }
        if (attempts.isEmpty()) return;
        host.writeGathered();
        for (P each : List.copyOf(attempts.keySet())) {
            Attempt attempt = attempts.get(each);
            boolean isWanted = wanted.contains(new Wanted(each.topicId(), each.index()));
            boolean leads = each.isLeader() && each.leading() == attempt.leading;
            HandoverStage next = leads ? next(each, attempt, isWanted, nowMs) : NONE;
            if (next != attempt.stage) enter(each, next, nowMs);
        }
    }

    private HandoverStage next(P partition, Attempt attempt, boolean isWanted, long nowMs) {
        long forMs = nowMs - attempt.sinceMs;
        return switch (attempt.stage) {
            case ASKED -> {
                if (!isWanted) yield NONE;
                boolean begins = forMs >= LeaderTimes.ASKED_MS_MIN && mayDrain(partition, nowMs);
                yield begins ? drained(attempt.leading, 0) : ASKED;
            }
            case DRAINING -> isWanted ? drained(attempt.leading, forMs) : NONE;
            case RELEASED ->
                    forMs < (isWanted ? LeaderTimes.STAGE_MS_MAX : LeaderTimes.METADATA_MS) ? RELEASED : RESTING;
            case RESTING -> forMs < LeaderTimes.REST_MS ? RESTING : NONE;
            case NONE -> throw new AssertionError(partition);
        };
    }

    private boolean mayDrain(P partition, long nowMs) {
        Leading leading = partition.leading();
        if (pins.takesUnacknowledgedWrites(partition, nowMs)) return false;
        return leading.followersHaveAll() || !leading.isDeserted(nowMs, LeaderTimes.DESERTED_MS)
                && !leading.hasLaggingFollower(nowMs, LeaderTimes.DRAIN_LAG_MS_MAX);
    }

    /// Writes that still wait for their commit would be sent again, and stored twice. That is accepted only if this
    /// broker's own disk is what they keep waiting for.
    private static HandoverStage drained(Leading leading, long forMs) {
        if (leading.highWatermark() >= leading.endOffset()) return RELEASED;
        if (forMs < LeaderTimes.STAGE_MS_MAX) return DRAINING;
        return leading.followersHaveAll() ? RELEASED : RESTING;
    }

    private void enter(P partition, HandoverStage next, long nowMs) {
        HandoverStage before = stage(partition);
        assert before.leadsTo(next) : partition + " from " + before + " to " + next;
        attempts.remove(partition);
        if (before == RELEASED) pins.takeBack(partition);
        if (next != NONE) attempts.put(partition, new Attempt(partition.leading(), next, nowMs));
        if (next == RELEASED) pins.release(partition);
    }

    boolean isIdle() {
        return attempts.isEmpty();
    }
}
