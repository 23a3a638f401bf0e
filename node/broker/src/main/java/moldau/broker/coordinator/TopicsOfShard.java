package moldau.broker.coordinator;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.StreamSupport;
import moldau.broker.config.TopicTuning;
import moldau.broker.partition.Shard;
import moldau.log.LogSettings;
import moldau.state.cluster.BrokerImage;
import moldau.state.cluster.ClusterImage;
import moldau.state.cluster.FirstEpochs;
import moldau.state.cluster.KeptTopic;
import moldau.state.cluster.KeptTopicIndex;
import moldau.state.cluster.KeptTopics;
import moldau.state.cluster.PartitionImage;
import moldau.state.cluster.TopicImage;
import moldau.state.group.common.TopicDigest;
import moldau.state.group.common.Topics;
import moldau.wire.Uuid;

/// The cluster's topics as a shard has them now.
final class TopicsOfShard implements Topics {
    private final Shard shard;
    private final TopicTuning.Source tunings;
    private final KeptTopicIndex kept = new KeptTopicIndex();

    TopicsOfShard(Shard shard, TopicTuning.Source tunings) {
        this.shard = shard;
        this.tunings = tunings;
    }

    @Override
    public Uuid id(String name) {
        TopicImage topic = shard.image().topic(name);
        return topic == null ? Uuid.ZERO : topic.id();
    }

    @Override
    public String name(Uuid id) {
        TopicImage topic = shard.image().topic(id);
        return topic == null ? null : topic.name();
    }

    @Override
    public int partitionCount(String name) {
        TopicImage topic = shard.image().topic(name);
        return topic == null ? 0 : topic.partitionCount();
    }

    @Override
    public long retentionMs(String name) {
        LogSettings log = tunings.of(name, shard.image()).log();
        return log.deletes() && log.retentionMs() >= 0 ? log.retentionMs() : Long.MAX_VALUE;
    }

    @Override
    public int firstLeaderEpoch(String name, int index) {
        TopicImage topic = shard.image().topic(name);
        int first = FirstEpochs.of(shard.image(), topic.id());
        // Apache Kafka's controller adds partitions in epoch 0.
        return topic.partition(index).leaderEpoch() < first ? 0 : first;
    }

    @Override
    public Kept kept(Uuid id) {
        KeptTopic topic = KeptTopics.get(shard.image(), id);
        return topic == null ? null : new Kept(topic.name(), topic.partitionCount());
    }

    @Override
    public Uuid lastId(String name) {
        Uuid id = id(name);
        if (!id.isZero()) return id;
        List<KeptTopic> named = kept.at(shard.image()).named(name);
        return named.isEmpty() ? Uuid.ZERO : named.getLast().id();
    }

    @Override
    public Iterable<String> names() {
        return StreamSupport.stream(shard.image().topics().spliterator(), false)
                .map(Map.Entry::getKey)::iterator;
    }

    @Override
    public long digest(String name) {
        ClusterImage image = shard.image();
        TopicImage topic = image.topic(name);
        return topic == null ? 0 : TopicDigest.of(topic.id(), name, topic.partitionCount(),
                index -> racks(image, topic.partition(index)));
    }

    @Override
    public long version() {
        return shard.imageEnd();
    }

    private static List<String> racks(ClusterImage image, PartitionImage partition) {
        var racks = new ArrayList<String>();
        for (int i = 0; i < partition.replicas().size(); i++) {
            BrokerImage broker = image.broker(partition.replicas().get(i));
            if (broker != null && broker.rack() != null) racks.add(broker.rack());
        }
        return racks;
    }
}
