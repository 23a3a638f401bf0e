package moldau.broker.replica;

import moldau.base.Clock;
import moldau.base.Loop;
import moldau.base.Saturating;
import moldau.base.Task;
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
import moldau.replication.leader.PlannedRequests;
import moldau.replication.leader.WriteKind;
import moldau.replication.leader.WriteVerdict;
import moldau.state.cluster.ClusterDelta;
import moldau.state.cluster.Ids;
import moldau.state.cluster.LeaderPins;
import moldau.state.cluster.PartitionImage;
import moldau.state.cluster.TopicImage;

/// Gives the [LeaderAuthority] of one event loop its requests, its metadata and its clock. On the shard's loop.
public final class LeaderDriver implements WriteGate, Component {
    private final int nodeId;
    private final Shard shard;
    private final LeaderAuthority<Partition> authority;
    private final PlannedRequests plans;
    private final GuardedJob job;
    private Loop.Timer plannedCheck;
    private long plannedCheckMs = Saturating.NEVER;
    private boolean isCheckScheduled;
    private boolean stopped;

    public LeaderDriver(Shard shard, SlowBrokers slow, FailoverParts failover, boolean failsOverFast) {
        this.nodeId = slow.limits().self();
        this.shard = shard;
        this.plans = failover.plans();
        this.authority = new LeaderAuthority<>(
                new ShardLeaders(shard, slow), failover.lease(), failover.pins(), plans, failsOverFast);
        this.job = new GuardedJob(
                shard, "pins and handovers", () -> authority.cancelHandovers(nowMs()), this::scheduleCheck);
        plans.addLoop(() -> shard.loop().insist(job.task(this::checkPlanned)));
        failover.pins().onWanted(() -> shard.loop().insist(job.task(this::scheduleCheck)));
    }

    @Override
    public WriteVerdict admit(Partition partition, WriteKind kind) {
        WriteVerdict verdict = authority.admit(partition, kind, nowMs());
        if (kind != WriteKind.IDEMPOTENT) scheduleCheck();
        return verdict;
    }

    @Override
    public void hold(Partition partition, Task rejection) {
        authority.hold(partition, rejection);
        schedulePlannedCheck();
    }

    @Override
    public boolean mayPropose(Partition partition) {
        PartitionImage image = shard.image().partition(partition.topicId(), partition.index());
        // While new logs are being created, a partition can know of a reassignment that the shard's image lacks.
        if (image == null || image.partitionEpoch() < partition.leading().replicas().partitionEpoch()) return false;
        boolean removesThisBroker = image.removing().has(nodeId)
                && image.mayEndReassignmentWith(Ids.of(partition.leading().proposed().isr()));
        if (!removesThisBroker || job.isPaused()) return true;
        boolean isDrained = authority.mayProposeOwnRemoval(partition, nowMs());
        schedulePlannedCheck();
        return isDrained;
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
        job.run(this::checkPlanned);
        // The controller touches the registration of a leader when it has plans for it.
        if (delta.brokers().contains(nodeId) && delta.after().isActive(nodeId)) plans.requestHeartbeat();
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

    private void schedulePlannedCheck() {
        long dueMs = authority.nextPlannedCheckMs(nowMs());
        if (dueMs >= plannedCheckMs) return;
        if (plannedCheckMs != Saturating.NEVER) plannedCheck.cancel();
        plannedCheck = shard.loop().at(Clock.nanosPast(dueMs), () -> {
            plannedCheckMs = Saturating.NEVER;
            job.run(this::checkPlanned);
        });
        plannedCheckMs = dueMs;
    }

    private void checkPlanned() {
        if (stopped || job.isPaused()) return;
        authority.checkPlanned(nowMs());
        schedulePlannedCheck();
    }

    private long nowMs() {
        return shard.clock().nowMs();
    }
}
