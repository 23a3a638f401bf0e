package moldau.broker.replica;

import moldau.broker.partition.Component;
import moldau.broker.partition.Oversight;
import moldau.broker.partition.Partition;
import moldau.broker.partition.Shard;
import moldau.replication.isr.SlowBrokers;
import moldau.replication.leader.LeaderLease;
import moldau.state.cluster.ClusterDelta;

/// Connects the parts of fast failover that watch one event loop's followers to its requests and its metadata.
public final class FailoverOversight implements Oversight, Component {
    private final Shard shard;
    private final LeaderLease lease;
    private final SlowBrokers slow;
    private final WaitingWrites waiting;
    private final EarlyLeavers leavers;

    public FailoverOversight(
            Shard shard, SlowNodes slowNodes, Proposals proposals, LeaderDriver leaders, LeaderLease lease) {
        this.shard = shard;
        this.lease = lease;
        this.slow = slowNodes.brokers();
        this.waiting = new WaitingWrites(shard, slowNodes, proposals, leaders);
        this.leavers = new EarlyLeavers(shard, slow.limits().lagMsMax());
    }

    @Override
    public void awaited(Partition partition, long endOffset) {
        waiting.awaited(partition, endOffset);
    }

    @Override
    public void rejectedAsCutOff(Partition partition) {
        waiting.rejectedAsCutOff(partition);
    }

    @Override
    public void sends(int follower, long bytes) {
        if (bytes >= SlowBrokers.LARGE_RESPONSE_BYTES && shard.image().broker(follower) != null) {
            slow.sends(follower, bytes, shard.clock().nowMs());
        }
    }

    @Override
    public boolean hasLeftEarly(Partition partition, int replica, long caughtUpMs) {
        return lease.isRequired() && leavers.has(partition, replica, caughtUpMs);
    }

    @Override
    public void applied(ClusterDelta delta) {
        leavers.applied(delta);
    }

    @Override
    public void stop() {
        waiting.stop();
    }
}
