package moldau.broker.replica;

import moldau.broker.failover.FailoverParts;
import moldau.broker.partition.Component;
import moldau.broker.partition.GuardedJob;
import moldau.broker.partition.Partition;
import moldau.broker.partition.Shard;
import moldau.broker.partition.Waiter;
import moldau.broker.partition.WriteGate;
import moldau.replication.isr.SlowBrokers;
import moldau.replication.leader.LeaderAuthority;
import moldau.replication.leader.LeaderTimes;
import moldau.replication.leader.WriteKind;
import moldau.replication.leader.WriteVerdict;
import moldau.state.cluster.ClusterDelta;
import moldau.state.cluster.LeaderPins;
import moldau.state.cluster.TopicImage;

/// Gives the [LeaderAuthority] of one event loop its requests, its metadata and its clock. On the shard's loop.
public final class LeaderDriver implements WriteGate, Component {
    private final int nodeId;
    private final Shard shard;
    private final LeaderAuthority<Partition> authority;
    private final GuardedJob job;
    private boolean isCheckScheduled;
    private boolean stopped;

    public LeaderDriver(Shard shard, SlowBrokers slow, FailoverParts failover) {
        this.nodeId = slow.limits().self();
        this.shard = shard;
        this.authority = new LeaderAuthority<>(new ShardLeaders(shard, slow), failover.lease(), failover.pins());
        this.job = new GuardedJob(
                shard, "pinned leaders", () -> authority.cancelHandovers(nowMs()), this::scheduleCheck);
        failover.pins().onWanted(() -> shard.loop().insist(job.task(this::scheduleCheck)));
    }

    @Override
    public WriteVerdict admit(Partition partition, WriteKind kind) {
        WriteVerdict verdict = authority.admit(partition, kind, nowMs());
        if (kind != WriteKind.IDEMPOTENT) scheduleCheck();
        return verdict;
    }

    @Override
    public void whenSafe(Partition partition, long endOffset, Waiter waiter) {
        if (authority.acknowledgesAlone(partition, nowMs())) waiter.committed();
        else partition.whenCommitted(endOffset, waiter);
        scheduleCheck();
    }

    @Override
    public void locksRecords(Partition partition) {
        if (!partition.isLeader()) return;
        authority.recordsLocked(partition, nowMs());
        scheduleCheck();
    }

    boolean isCutOff(Partition partition) {
        return authority.isCutOff(partition, nowMs());
    }

    @Override
    public void applied(ClusterDelta delta) {
        if (delta.configs().contains(LeaderPins.RESOURCE) || !delta.brokers().isEmpty()) {
            authority.pinsStored(LeaderPins.of(delta.after(), nodeId).version(), LeaderPins.ofAnyBroker(delta.after()));
        }
        for (TopicImage each : delta.deletedTopics()) authority.topicDeleted(each.id());
        job.run(() -> authority.metadataApplied(nowMs()));
    }

    @Override
    public void stop() {
        stopped = true;
    }

    private void scheduleCheck() {
        if (isCheckScheduled || stopped || authority.isIdle()) return;
        shard.loop().at(shard.clock().nanosIn(LeaderTimes.CHECK_MS), () -> {
            isCheckScheduled = false;
            if (!stopped && !job.isPaused()) job.run(this::runCheck);
        });
        isCheckScheduled = true;
    }

    private void runCheck() {
        authority.check(nowMs());
        scheduleCheck();
    }

    private long nowMs() {
        return shard.clock().nowMs();
    }
}
