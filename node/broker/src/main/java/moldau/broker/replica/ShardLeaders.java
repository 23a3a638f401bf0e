package moldau.broker.replica;

import java.util.ArrayList;
import java.util.List;
import moldau.base.Amounts;
import moldau.broker.partition.Partition;
import moldau.broker.partition.Shard;
import moldau.replication.isr.SlowBrokers;
import moldau.replication.leader.LeaderHost;
import moldau.replication.leader.LeaderTimes;
import moldau.state.cluster.TopicImage;
import moldau.wire.Uuid;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Carries out on a shard's partitions what the leaders' state machine decides. On the shard's loop.
final class ShardLeaders implements LeaderHost<Partition> {
    private static final Logger LOG = LoggerFactory.getLogger(ShardLeaders.class);
    private static final int NAMES_MAX = 10;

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
    public List<Partition> allLed() {
        var led = new ArrayList<Partition>();
        for (Partition each : shard.partitions()) if (each.isLeader()) led.add(each);
        return led;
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

    @Override
    public void drainTimedOut(List<Partition> partitions) {
        LOG.warn("Handover timed out: a follower of {} has not caught up within {} ms. The leader changes anyway, and"
                + " records with acks=1 that the new leader lacks are lost", names(partitions),
                LeaderTimes.PLANNED_DRAIN_MS_MAX);
    }

    @Override
    public void electionTimedOut(List<Partition> partitions) {
        LOG.warn("Handover timed out: the controller has elected no new leader for {} within {} ms. This broker accepts"
                + " all writes again, and a later election can lose records with acks=1", names(partitions),
                LeaderTimes.PLANNED_ELECTION_MS_MAX);
    }

    /// Names the first few partitions for a log message, and counts the rest.
    static String names(List<Partition> partitions) {
        return Amounts.some(partitions, NAMES_MAX);
    }
}
