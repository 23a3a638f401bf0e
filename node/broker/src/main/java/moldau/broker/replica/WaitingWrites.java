package moldau.broker.replica;

import java.util.ArrayList;
import java.util.List;
import moldau.broker.partition.GuardedJob;
import moldau.broker.partition.Partition;
import moldau.broker.partition.Shard;
import moldau.replication.isr.Leading;
import moldau.replication.isr.ReplicationDelays;
import moldau.replication.leader.LeaderTimes;

/// Checks five times a second the writes that wait for replicas on one shard, and does nothing while none waits. It
/// tells [SlowNodes] which replicas they wait for, proposes removing slow ones from the ISR, and fails the writes if
/// this leader is cut off. On the shard's loop.
final class WaitingWrites {
    /// A timer that fires later than this shows that the event loop itself was paused.
    private static final long PAUSE_MS_MIN = 300;

    private final Shard shard;
    private final SlowNodes slow;
    private final Proposals proposals;
    private final LeaderDriver leaders;
    private final GuardedJob job;
    private final List<Timed> timed = new ArrayList<>();
    private boolean isCheckScheduled;
    private boolean stopped;

    private record Timed(Partition partition, Leading leading) {}

    WaitingWrites(Shard shard, SlowNodes slow, Proposals proposals, LeaderDriver leaders) {
        this.shard = shard;
        this.slow = slow;
        this.proposals = proposals;
        this.leaders = leaders;
        this.job = new GuardedJob(shard, "slow replicas", () -> {}, this::scheduleCheck);
        slow.add(this);
    }

    void stop() {
        stopped = true;
        timed.clear();
    }

    void awaited(Partition partition, long endOffset) {
        Leading leading = partition.leading();
        if (leading != null && leading.times().awaited(endOffset, shard.clock().nowMs())) beginTiming(partition);
    }

    void rejectedAsCutOff(Partition partition) {
        if (partition.leading().times().rejected()) beginTiming(partition);
    }

    private void beginTiming(Partition partition) {
        timed.add(new Timed(partition, partition.leading()));
        scheduleCheck();
    }

    /// On any loop.
    void suspectsChanged() {
        shard.loop().insist(job.task(() -> {
            leaveOutSuspects();
            scheduleCheck();
        }));
    }

    private void scheduleCheck() {
        if (isCheckScheduled || stopped) return;
        long dueMs = shard.clock().nowMs() + LeaderTimes.CHECK_MS;
        shard.loop().at(shard.clock().nanosIn(LeaderTimes.CHECK_MS), () -> {
            isCheckScheduled = false;
            if (!stopped && !job.isPaused()) job.run(() -> runCheck(dueMs));
        });
        isCheckScheduled = true;
    }

    private void runCheck(long dueMs) {
        long nowMs = shard.clock().nowMs();
        timed.removeIf(each -> !each.partition().isLeader() || each.partition().leading() != each.leading());
        if (nowMs - dueMs > PAUSE_MS_MIN && !timed.isEmpty()) {
            slow.brokers().paused(nowMs - dueMs, nowMs);
            for (Timed each : timed) each.leading().times().restart(nowMs);
        } else {
            survey(nowMs);
        }
        leaveOutSuspects();
        if (!timed.isEmpty() || !slow.brokers().suspects().isEmpty()) scheduleCheck();
    }

    private void survey(long nowMs) {
        var survey = new ReplicationDelays(slow.brokers(), nowMs);
        timed.removeIf(each -> !each.leading().times().look(survey));
        slow.weigh(survey, shard.image());
        // Producers would otherwise wait for their request timeout before they look for the new leader.
        for (Timed each : List.copyOf(timed)) {
            Partition partition = each.partition();
            if (partition.isLeader() && leaders.isCutOff(partition)) {
                shard.guard(partition).run(partition::sendProducersAway);
            }
        }
    }

    private void leaveOutSuspects() {
        for (int each : slow.brokers().suspects()) proposals.leaveOut(each);
    }
}
