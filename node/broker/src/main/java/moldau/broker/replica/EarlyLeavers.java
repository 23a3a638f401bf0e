package moldau.broker.replica;

import java.util.HashMap;
import java.util.Map;
import moldau.broker.partition.Partition;
import moldau.broker.partition.Shard;
import moldau.state.cluster.BrokerImage;
import moldau.state.cluster.ClusterDelta;
import moldau.wire.Uuid;

/// Tracks the replicas that fast failover has removed from the ISR early. Replication throttles exempt them as if they
/// were still in sync. On the shard's loop, of leaders and followers alike.
///
/// The metadata does not say why a replica has left. So every one counts until Kafka's rules would have removed it too:
/// when its broker has restarted, or when it has not caught up for `replica.lag.time.max.ms`.
final class EarlyLeavers {
    private final Shard shard;
    private final long lagMsMax;
    /// The epoch that each replica's broker had when the replica left.
    private final Map<Leaver, Long> brokerEpochs = new HashMap<>();

    private record Leaver(Uuid topicId, int index, int broker) {}

    EarlyLeavers(Shard shard, long lagMsMax) {
        this.shard = shard;
        this.lagMsMax = lagMsMax;
    }

    void applied(ClusterDelta delta) {
        delta.eachPartition((topic, index, before, after) -> {
            if (before == null) return;
            boolean isHere = after != null && shard.held(topic.id(), index) != null;
            for (int each : before.replicas().toArray()) {
                var leaver = new Leaver(topic.id(), index, each);
                if (!isHere || after.isr().has(each) || !after.replicas().has(each)) {
                    brokerEpochs.remove(leaver);
                } else if (before.isr().has(each) && delta.before().broker(each) instanceof BrokerImage it
                        && it.hasFastFailover()) {
                    brokerEpochs.put(leaver, it.epoch());
                }
            }
        });
    }

    boolean has(Partition partition, int replica, long caughtUpMs) {
        var leaver = new Leaver(partition.topicId(), partition.name().partition(), replica);
        Long epoch = brokerEpochs.get(leaver);
        if (epoch == null) return false;
        boolean wouldBeInSync = shard.image().broker(replica) instanceof BrokerImage it && it.epoch() == epoch
                && shard.clock().nowMs() - caughtUpMs <= lagMsMax;
        if (!wouldBeInSync) brokerEpochs.remove(leaver);
        return wouldBeInSync;
    }
}
