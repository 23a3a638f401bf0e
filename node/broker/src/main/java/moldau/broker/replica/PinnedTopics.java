package moldau.broker.replica;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.Predicate;
import moldau.broker.failover.PinRequests;
import moldau.broker.partition.Partition;
import moldau.broker.partition.Shard;
import moldau.broker.partition.WriteKind;
import moldau.replication.isr.Leading;
import moldau.replication.isr.Replicas;
import moldau.state.cluster.ClusterDelta;
import moldau.state.cluster.LeaderPins;
import moldau.state.cluster.TopicImage;
import moldau.wire.Uuid;

/// Keeps the topics pinned to this broker in which one event loop has lately taken writes that a sudden change of
/// leader could lose or repeat. On the shard's loop.
final class PinnedTopics {
    /// By default, brokers close the connection of a producer that has been idle for this long. Its next write then
    /// cannot wait in the socket of a paused leader.
    private static final long KEPT_MS = 600_000;
    /// When a pin is due to end, a follower that is no further behind than this has the last write that renewed it.
    private static final long LAG_MS_MAX = KEPT_MS / 2;

    private final int nodeId;
    private final Shard shard;
    private final PinRequests requests;
    private final Map<Uuid, Pin> pins = new LinkedHashMap<>();
    private LeaderPins stored = LeaderPins.NONE;
    private Predicate<Uuid> storedByAnyBroker = _ -> false;

    private static final class Pin {
        /// The pin is in force once the metadata has this version of the broker's pins.
        long version;
        long untilMs;
        long unacknowledgedUntilMs = Long.MIN_VALUE;
    }

    PinnedTopics(int nodeId, Shard shard, PinRequests requests) {
        this.nodeId = nodeId;
        this.shard = shard;
        this.requests = requests;
    }

    void pin(Partition partition, WriteKind kind) {
        // Fast failover never replaces the leader of a partition with so few replicas.
        if (partition.leading().replicas().replicas().length <= Replicas.LEFT_BY_SUSPICION_MIN) return;
        Pin pin = pins.get(partition.topicId());
        if (pin == null) {
            pin = new Pin();
            pin.version = requests.pin(partition.topicId());
            pins.put(partition.topicId(), pin);
        }
        pin.untilMs = shard.clock().nowMs() + KEPT_MS;
        if (kind == WriteKind.UNACKNOWLEDGED) pin.unacknowledgedUntilMs = pin.untilMs;
    }

    /// Whether the partition's topic is pinned by any broker, or is about to be.
    boolean has(Partition partition) {
        return pins.containsKey(partition.topicId()) || storedByAnyBroker.test(partition.topicId());
    }

    /// Whether the controller respects the pin. An election that came first would have been applied here first.
    boolean isInForce(Partition partition) {
        return pins.get(partition.topicId()) instanceof Pin it && it.version <= stored.version();
    }

    boolean takesUnacknowledgedWrites(Partition partition) {
        return pins.get(partition.topicId()) instanceof Pin it && shard.clock().nowMs() < it.unacknowledgedUntilMs;
    }

    void release(Partition partition) {
        requests.release(partition.topicId(), partition.name().partition());
    }

    /// The release may still be on its way to the controller, so the pin has to be confirmed again.
    void takeBack(Partition partition) {
        long version = requests.takeBack(partition.topicId(), partition.name().partition());
        if (pins.get(partition.topicId()) instanceof Pin it) it.version = version;
    }

    void applied(ClusterDelta delta) {
        if (delta.configs().contains(LeaderPins.RESOURCE) || !delta.brokers().isEmpty()) {
            stored = LeaderPins.of(delta.after(), nodeId);
            storedByAnyBroker = LeaderPins.ofAnyBroker(delta.after());
        }
        for (TopicImage each : delta.deletedTopics()) if (pins.remove(each.id()) != null) requests.unpin(each.id());
    }

    /// Drops the pins that protect nothing any more.
    void expire(long nowMs) {
        pins.entrySet().removeIf(each -> {
            TopicImage topic = shard.image().topic(each.getKey());
            boolean isOver = nowMs >= each.getValue().untilMs && (topic == null || isReplicated(topic, nowMs));
            if (isOver) requests.unpin(each.getKey());
            return isOver;
        });
    }

    private boolean isReplicated(TopicImage topic, long nowMs) {
        for (int i = 0; i < topic.partitionCount(); i++) {
            Partition partition = shard.held(topic.id(), i);
            if (partition == null || !partition.isLeader()) continue;
            Leading leading = partition.leading();
            if (leading.hasInSyncFollower(each -> leading.isLagging(each, nowMs, LAG_MS_MAX))) return false;
        }
        return true;
    }

    boolean isEmpty() {
        return pins.isEmpty();
    }
}
