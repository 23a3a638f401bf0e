package moldau.broker.fetch;

import java.util.ArrayList;
import java.util.Objects;
import moldau.broker.connection.Request;
import moldau.broker.partition.Partition;
import moldau.broker.partition.Shard;
import moldau.broker.plugin.ReplicaChooser;
import moldau.replication.isr.Leading;
import moldau.state.cluster.BrokerImage;
import moldau.state.cluster.ClusterImage;

/// Which replica a consumer had better read from: one in its own rack (KIP-392), as Kafka's
/// `RackAwareReplicaSelector` picks it, or the one that a plug-in picks.
///
/// @param self this broker
/// @param rack the consumer's
/// @param chooser null without a plug-in
/// @param fetch the consumer's
record Nearby(int self, String rack, ReplicaChooser chooser, Request fetch) {
    /// @return the replica; -1 for us, the leader
    int replica(Shard shard, Partition partition, Asked asked) {
        return chooser == null ? inRack(shard.image(), partition.leading(), asked.fetchOffset)
                : chosen(shard, partition, asked);
    }

    private int chosen(Shard shard, Partition partition, Asked asked) {
        Leading leading = partition.leading();
        BrokerImage leader = shard.image().broker(self);
        if (leader == null) return -1;
        var candidates = new ArrayList<ReplicaChooser.Candidate>();
        candidates.add(new ReplicaChooser.Candidate(leader, partition.log().endOffset(), 0));
        for (int id : leading.replicas().isr()) {
            BrokerImage broker = shard.image().broker(id);
            if (id == self || broker == null || !broker.isActive() || !has(leading, id, asked.fetchOffset)) continue;
            candidates.add(new ReplicaChooser.Candidate(broker, leading.endOffsetOf(id),
                    Math.max(0, shard.clock().nowMs() - leading.caughtUpMsOf(id))));
        }
        if (candidates.size() == 1) return -1;
        int id = chooser.choose(fetch, rack, asked.topic, asked.partition, candidates);
        return id == self ? -1 : id;
    }

    private static boolean has(Leading leading, int id, long offset) {
        return leading.startOffsetOf(id) <= offset && offset <= leading.endOffsetOf(id);
    }

    /// @param offset what the consumer reads next
    private int inRack(ClusterImage image, Leading leading, long offset) {
        if (isHere(image.broker(self))) return -1;
        int best = -1;
        for (int id : leading.replicas().isr()) {
            if (id == self || !isHere(image.broker(id))) continue;
            if (has(leading, id, offset) && (best < 0 || isAhead(leading, id, best))) best = id;
        }
        return best;
    }

    private boolean isHere(BrokerImage broker) {
        return broker != null && broker.isActive() && Objects.equals(broker.rack(), rack);
    }

    private static boolean isAhead(Leading leading, int one, int other) {
        long ahead = leading.endOffsetOf(one) - leading.endOffsetOf(other);
        return ahead > 0 || ahead == 0 && leading.caughtUpMsOf(one) > leading.caughtUpMsOf(other);
    }
}
