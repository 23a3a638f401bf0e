package moldau.broker.replica;

import moldau.broker.partition.Partition;
import moldau.broker.partition.Shard;
import moldau.replication.isr.SlowBrokers;
import moldau.replication.leader.LeaderHost;
import moldau.state.cluster.TopicImage;
import moldau.wire.Uuid;

/// Carries out on a shard's partitions what the leaders' state machine decides. On the shard's loop.
final class ShardLeaders implements LeaderHost<Partition> {
    private final Shard shard;
    private final SlowBrokers slow;

    ShardLeaders(Shard shard, SlowBrokers slow) {
        this.shard = shard;
        this.slow = slow;
    }

    @Override
    public Partition led(Uuid topicId, int index) {
        return shard.held(topicId, index) instanceof Partition it && it.isLeader() ? it : null;
    }

    @Override
    public int partitionCount(Uuid topicId) {
        return shard.image().topic(topicId) instanceof TopicImage it ? it.partitionCount() : 0;
    }

    @Override
    public long receivesUntilMs(int follower) {
        return slow.receivesUntilMs(follower);
    }

    @Override
    public void writeGathered() {
        shard.writeGathered();
    }

    @Override
    public void acknowledgeAlone(Partition partition) {
        shard.guard(partition).run(partition::acknowledgeAlone);
    }

    @Override
    public void sendProducersAway(Partition partition) {
        shard.guard(partition).run(partition::sendProducersAway);
    }
}
