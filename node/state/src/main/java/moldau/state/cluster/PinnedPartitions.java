package moldau.state.cluster;

import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import moldau.wire.message.BrokerHeartbeatRequest;
import moldau.wire.message.BrokerHeartbeatRequest.Released;

/// The partitions whose leaders hold on to them, for the time of one decision: their topic is among the leader's
/// [LeaderPins], and the leader has not released them.
final class PinnedPartitions implements PartitionFilter {
    private final ClusterImage image;
    private final Map<Integer, LeaderPins> byLeader = new HashMap<>();
    private final BrokerHeartbeatRequest heartbeat;
    private final Set<Released> released;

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
        int leader = topic.partition(index).leader();
        LeaderPins pins = byLeader.computeIfAbsent(leader, _ -> LeaderPins.of(image, leader));
        if (!pins.has(topic.id())) return false;
        // A leader takes a release back with a newer version, and the older heartbeat may still arrive after that.
        return leader != heartbeat.brokerId() || heartbeat.pinsVersion() != pins.version()
                || !released.contains(new Released(topic.id(), index));
    }
}
