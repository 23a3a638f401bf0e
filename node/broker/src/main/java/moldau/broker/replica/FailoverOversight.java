package moldau.broker.replica;

import java.util.Set;
import moldau.broker.failover.FailoverParts;
import moldau.broker.partition.Component;
import moldau.broker.partition.GuardedJob;
import moldau.broker.partition.Oversight;
import moldau.broker.partition.Partition;
import moldau.broker.partition.Shard;
import moldau.broker.partition.Waiter;
import moldau.broker.partition.WriteKind;
import moldau.replication.isr.SlowBrokers;
import moldau.state.cluster.ClusterDelta;

/// Connects the parts of fast failover that one event loop runs to its requests, its metadata and its clock.
public final class FailoverOversight implements Oversight, Component {
    private static final long CHECK_INTERVAL_MS = 200;

    private final Shard shard;
    private final FailoverParts failover;
    private final SlowBrokers slow;
    private final PinnedTopics pins;
    private final LeaseCheck lease;
    private final LeaderHandovers handovers;
    private final WaitingWrites waiting;
    private final EarlyLeavers leavers;
    private final GuardedJob job;
    private boolean isCheckScheduled;
    private boolean stopped;

    public FailoverOversight(Shard shard, SlowNodes slowNodes, Proposals proposals, FailoverParts failover) {
        this.shard = shard;
        this.failover = failover;
        this.slow = slowNodes.brokers();
        this.pins = new PinnedTopics(slow.limits().self(), shard, failover.pins());
        this.lease = new LeaseCheck(shard, failover.lease(), pins, slow);
        this.handovers = new LeaderHandovers(shard, pins);
        this.waiting = new WaitingWrites(shard, slowNodes, proposals, lease);
        this.leavers = new EarlyLeavers(shard, slow.limits().lagMsMax());
        this.job = new GuardedJob(shard, "pinned leaders", handovers::cancelAll, this::scheduleCheck);
        failover.pins().onWanted(() -> shard.loop().insist(job.task(this::scheduleCheck)));
    }

    @Override
    public void awaited(Partition partition, long endOffset) {
        waiting.awaited(partition, endOffset);
    }

    @Override
    public void writes(Partition partition, WriteKind kind) {
        if (kind == WriteKind.IDEMPOTENT) return;
        pins.pin(partition, kind);
        if (kind == WriteKind.UNACKNOWLEDGED) handovers.cancel(partition);
        scheduleCheck();
    }

    @Override
    public void locksRecords(Partition partition) {
        if (partition.isLeader()) writes(partition, WriteKind.PLAIN);
    }

    @Override
    public boolean isCutOff(Partition partition, WriteKind kind) {
        return lease.isCutOff(partition, kind);
    }

    @Override
    public boolean isHandingOver(Partition partition) {
        return handovers.rejectsWrites(partition);
    }

    @Override
    public void whenSafe(Partition partition, long endOffset, Waiter waiter) {
        lease.whenSafe(partition, endOffset, waiter);
        scheduleCheck();
    }

    @Override
    public void sends(int follower, long bytes) {
        if (bytes >= SlowBrokers.LARGE_RESPONSE_BYTES && shard.image().broker(follower) != null) {
            slow.sends(follower, bytes, shard.clock().nowMs());
        }
    }

    @Override
    public boolean hasLeftEarly(Partition partition, int replica, long caughtUpMs) {
        return failover.lease().isRequired() && leavers.has(partition, replica, caughtUpMs);
    }

    @Override
    public void applied(ClusterDelta delta) {
        pins.applied(delta);
        leavers.applied(delta);
        job.run(lease::look);
    }

    @Override
    public void stop() {
        stopped = true;
        waiting.stop();
    }

    private void scheduleCheck() {
        if (isCheckScheduled || stopped) return;
        if (pins.isEmpty() && lease.isIdle() && handovers.isIdle() && failover.pins().wanted().isEmpty()) return;
        shard.loop().at(shard.clock().nanosIn(CHECK_INTERVAL_MS), () -> {
            isCheckScheduled = false;
            if (!stopped && !job.isPaused()) job.run(this::runCheck);
        });
        isCheckScheduled = true;
    }

    private void runCheck() {
        long nowMs = shard.clock().nowMs();
        lease.look();
        handovers.look(failover.lease().isHeld() ? failover.pins().wanted() : Set.of(), nowMs);
        pins.expire(nowMs);
        scheduleCheck();
    }
}
