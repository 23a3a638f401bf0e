package moldau.state.cluster;

import java.util.Set;
import java.util.function.Predicate;
import moldau.wire.Uuid;
import moldau.wire.message.BrokerHeartbeatRequest;
import moldau.wire.message.BrokerHeartbeatRequest.Released;

/// The partitions whose leadership must not be moved in the current decision: their topic is in some broker's
/// [LeaderPins], and their leader has not released them.
final class PinnedPartitions implements PartitionFilter {
    private final ClusterImage image;
    private final BrokerHeartbeatRequest heartbeat;
    private final Set<Released> released;
    /// Read when first needed, because most heartbeats ask about no partition.
    private Predicate<Uuid> topics;
    private LeaderPins ofSender;

    PinnedPartitions(ClusterImage image) {
        this(image, BrokerHeartbeatRequest.DEFAULT);
    }

    /// A release counts only for the decision on the heartbeat that carries it.
    PinnedPartitions(ClusterImage image, BrokerHeartbeatRequest heartbeat) {
        this.image = image;
        this.heartbeat = heartbeat;
        this.released = Set.copyOf(heartbeat.released());
    }

    @Override
    public boolean has(TopicImage topic, int index) {
        if (topics == null) {
            topics = LeaderPins.ofAnyBroker(image);
            ofSender = LeaderPins.of(image, heartbeat.brokerId());
        }
        PartitionImage partition = topic.partition(index);
        if (!partition.hasLeader() || !topics.test(topic.id())) return false;
        // A leader takes a release back with a newer version, and the older heartbeat may still arrive after that.
        return partition.leader() != heartbeat.brokerId() || heartbeat.pinsVersion() != ofSender.version()
                || !released.contains(new Released(topic.id(), index));
    }
}
