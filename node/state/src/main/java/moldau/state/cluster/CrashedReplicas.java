package moldau.state.cluster;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import moldau.wire.Uuid;
import moldau.wire.record.ConfigRecord;
import moldau.wire.record.MetadataRecord;
import moldau.wire.record.PartitionChangeRecord;
import moldau.wire.record.RemoveTopicRecord;

/// The replicas that were complete and flushed until their broker crashed, in partitions that have committed nothing
/// since. The metadata forgets them, as it does after any crash. One whose log is intact still has every committed
/// record, and so can end the wait of a [LogComparison].
///
/// Only the active controller knows this. Its successor waits for all replicas, which is safe.
final class CrashedReplicas {
    private final Map<Key, Stopped> partitions = new HashMap<>();

    private record Key(Uuid topicId, int index) {}

    /// @param enough with so many in-sync replicas, the partition can commit
    /// @param lives by broker, the epoch in which it has returned
    private record Stopped(int enough, Map<Integer, Long> lives) {}

    /// A broker registers after a crash. The metadata does not have that yet.
    void returns(Scene scene, int broker, long brokerEpoch, List<Uuid> directories) {
        for (var each : scene.image().topics()) {
            TopicImage topic = each.getValue();
            for (int i = 0; i < topic.partitionCount(); i++) {
                PartitionImage partition = topic.partition(i);
                if (!partition.complete().has(broker) || !directories.contains(partition.directory(broker))) continue;
                if (!PastDurability.hasFlushed(scene.image(), scene.image().broker(broker), topic)) continue;
                // A leader counts no replica that is being added and has never been in sync.
                int enough =
                        Math.min(scene.minIsr(topic.name()), partition.replicas().size() - partition.adding().size());
                if (partition.isr().without(broker).size() >= enough) continue;
                partitions.computeIfAbsent(new Key(topic.id(), i), _ -> new Stopped(enough, new HashMap<>()))
                        .lives.put(broker, brokerEpoch);
            }
        }
    }

    /// Forgets the replicas that the partition may go on without, once this record is in force.
    void applied(MetadataRecord record) {
        if (partitions.isEmpty()) return;
        switch (record) {
            case PartitionChangeRecord it -> partitions.computeIfPresent(new Key(it.topicId(), it.partitionId()),
                    (_, stopped) -> it.replicas() != null || it.isr() != null && it.isr().size() >= stopped.enough
                            ? null : stopped);
            case ConfigRecord it when it.name().equals(Scene.MIN_ISR) -> partitions.clear();
            case RemoveTopicRecord it -> partitions.keySet().removeIf(each -> each.topicId.equals(it.topicId()));
            default -> { }
        }
    }

    /// Whether the replica was complete when the life before this one ended, and nothing was committed since.
    boolean wasComplete(Uuid topicId, int index, BrokerImage broker) {
        return partitions.get(new Key(topicId, index)) instanceof Stopped it
                && it.lives.get(broker.id()) instanceof Long epoch && epoch == broker.epoch();
    }
}
