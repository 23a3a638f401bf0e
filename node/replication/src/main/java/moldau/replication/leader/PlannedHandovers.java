package moldau.replication.leader;

import static moldau.replication.leader.HandoverStage.ASKED;
import static moldau.replication.leader.HandoverStage.DRAINING;
import static moldau.replication.leader.HandoverStage.NONE;
import static moldau.replication.leader.HandoverStage.RELEASED;
import static moldau.replication.leader.HandoverStage.RESTING;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import moldau.base.Saturating;
import moldau.base.Task;
import moldau.replication.isr.Leading;
import moldau.replication.isr.Proposal;
import moldau.wire.message.BrokerHeartbeatResponse.Planned;

/// Lets the followers catch up before a planned change of leader: the broker shuts down, the controller plans an
/// election, or the leader's own ISR change would end a reassignment that removes it.
///
/// Only [WriteKind#PLAIN] writes are stopped, because the change breaks no promise to the others. Apache Kafka would
/// make the change at once, so it goes ahead after a deadline even if that loses records.
final class PlannedHandovers<P extends LedPartition> {
    private final LeaderHost<P> host;
    private final PlannedRequests requests;
    private final Map<P, Attempt> attempts = new LinkedHashMap<>();
    private Shutdown shutdown = Shutdown.NONE;
    private int draining;

    private enum Shutdown { NONE, DRAINING, DRAINED, ABANDONED }

    private static final class Attempt {
        final Planned key;
        final Leading leading;
        /// The rejections of the writes that have been stopped.
        final List<Task> held = new ArrayList<>(0);
        HandoverStage stage = ASKED;
        long sinceMs;
        /// What the followers must have. It is known from the first check, which has the buffered appends written.
        long endOffset = Leading.UNKNOWN;
        /// The ISR change that waits for this handover; null if none does.
        Proposal proposal;

        Attempt(LedPartition partition) {
            leading = partition.leading();
            key = new Planned(partition.topicId(), partition.index(), leading.epoch());
        }

        boolean isOf(LedPartition partition) {
            return partition.isLeader() && partition.leading() == leading;
        }

        /// With too few replicas in sync, nothing is committed however much the followers have.
        boolean isDrained() {
            return leading.highWatermark() >= endOffset || !leading.hasEnoughInSync() && !hasFollowerBehind();
        }

        boolean hasFollowerBehind() {
            return leading.hasInSyncFollower(each -> leading.endOffsetOf(each) < endOffset);
        }
    }

    PlannedHandovers(LeaderHost<P> host, PlannedRequests requests) {
        this.host = host;
        this.requests = requests;
    }

    HandoverStage stage(P partition) {
        return !attempts.isEmpty() && attempts.get(partition) instanceof Attempt it ? it.stage : NONE;
    }

    /// A broker may get a leadership or a follower after its shutdown has begun.
    boolean stopsWrites(P partition, long nowMs) {
        if (leavesWithShutdown(partition)) begin(partition, nowMs);
        return stage(partition).stopsWrites();
    }

    void hold(P partition, Task rejection) {
        assert stage(partition).stopsWrites() : partition;
        attempts.get(partition).held.add(rejection);
    }

    boolean mayPropose(P partition, long nowMs) {
        Attempt attempt = begin(partition, nowMs);
        attempt.proposal = attempt.leading.proposed();
        assert attempt.proposal != null : partition;
        return attempt.stage != DRAINING;
    }

    void check(long nowMs) {
        PlannedRequests.Plans plans = requests.plans();
        if (plans.isShuttingDown() && shutdown == Shutdown.NONE) beginShutdown(nowMs);
        for (Planned each : plans.partitions()) {
            P partition = host.led(each.topicId(), each.partitionIndex());
            if (partition != null && partition.leading().epoch() == each.leaderEpoch()) begin(partition, nowMs);
        }
        if (!attempts.isEmpty()) advanceAll(plans, nowMs);
        if (shutdown == Shutdown.DRAINING && draining == 0) {
            shutdown = Shutdown.DRAINED;
            requests.loopDrained();
        }
    }

    private void beginShutdown(long nowMs) {
        shutdown = Shutdown.DRAINING;
        for (P each : host.allLed()) {
            if (stage(each) == RESTING) enter(each, NONE, nowMs);
            if (leavesWithShutdown(each)) begin(each, nowMs);
        }
    }

    /// A partition without a successor accepts writes to the end, and has them when its broker returns.
    private boolean leavesWithShutdown(P partition) {
        return (shutdown == Shutdown.DRAINING || shutdown == Shutdown.DRAINED)
                && partition.isLeader() && partition.leading().hasInSyncFollower(_ -> true);
    }

    private Attempt begin(P partition, long nowMs) {
        if (attempts.get(partition) instanceof Attempt it) {
            if (it.isOf(partition)) return it;
            enter(partition, NONE, nowMs);
        }
        var attempt = new Attempt(partition);
        attempts.put(partition, attempt);
        enter(partition, DRAINING, nowMs);
        return attempt;
    }

    private void advanceAll(PlannedRequests.Plans plans, long nowMs) {
        host.writeGathered();
        var undrained = new ArrayList<P>(0);
        var unelected = new ArrayList<P>(0);
        for (P each : List.copyOf(attempts.keySet())) {
            // A new leader epoch of this same broker must be drained too.
            Attempt attempt = leavesWithShutdown(each) ? begin(each, nowMs) : attempts.get(each);
            if (attempt.endOffset == Leading.UNKNOWN) attempt.endOffset = attempt.leading.endOffset();
            HandoverStage next = isWanted(each, attempt, plans) ? next(each, attempt, nowMs) : NONE;
            if (next == attempt.stage) continue;
            if (next == RELEASED && !attempt.isDrained() && attempt.hasFollowerBehind()) undrained.add(each);
            if (next == RESTING) unelected.add(each);
            enter(each, next, nowMs);
        }
        if (!undrained.isEmpty()) host.drainTimedOut(undrained);
        if (!unelected.isEmpty()) host.electionTimedOut(unelected);
    }

    private boolean isWanted(P partition, Attempt attempt, PlannedRequests.Plans plans) {
        if (!attempt.isOf(partition)) return false;
        return leavesWithShutdown(partition) || plans.partitions().contains(attempt.key) || !plans.isSettled()
                || attempt.proposal != null && attempt.proposal == attempt.leading.proposed();
    }

    private HandoverStage next(P partition, Attempt attempt, long nowMs) {
        long forMs = nowMs - attempt.sinceMs;
        return switch (attempt.stage) {
            case DRAINING -> attempt.isDrained() || forMs >= LeaderTimes.PLANNED_DRAIN_MS_MAX ? RELEASED : DRAINING;
            // A shutdown has its own deadline, and ends the leadership with or without an election.
            case RELEASED ->
                    forMs < LeaderTimes.PLANNED_ELECTION_MS_MAX || leavesWithShutdown(partition) ? RELEASED : RESTING;
            case RESTING -> RESTING;
            case NONE, ASKED -> throw new AssertionError(partition);
        };
    }

    private void enter(P partition, HandoverStage next, long nowMs) {
        Attempt attempt = next == NONE ? attempts.remove(partition) : attempts.get(partition);
        assert attempt.stage.leadsTo(next) : partition + " from " + attempt.stage + " to " + next;
        if (attempt.stage == DRAINING) draining--;
        if (attempt.stage == RELEASED) requests.takeBack(attempt.key);
        attempt.stage = next;
        attempt.sinceMs = nowMs;
        if (next == DRAINING) draining++;
        if (next == RELEASED) requests.release(attempt.key);
        if (next.stopsWrites()) return;
        List<Task> rejections = List.copyOf(attempt.held);
        attempt.held.clear();
        rejections.forEach(Task::run);
    }

    void cancelAll(long nowMs) {
        if (shutdown != Shutdown.NONE) shutdown = Shutdown.ABANDONED;
        for (P each : List.copyOf(attempts.keySet())) enter(each, NONE, nowMs);
        draining = 0;
    }

    long nextCheckMs(long nowMs) {
        if (attempts.isEmpty()) return Saturating.NEVER;
        return nowMs + (draining > 0 ? LeaderTimes.PLANNED_CHECK_MS : LeaderTimes.CHECK_MS);
    }
}
