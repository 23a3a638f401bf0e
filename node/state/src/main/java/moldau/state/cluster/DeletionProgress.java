package moldau.state.cluster;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import moldau.wire.Uuid;
import moldau.wire.record.ConfigRecord;

/// Which brokers have not yet applied the deletion of a kept topic, according to their heartbeats.
///
/// Such a broker still takes records in a leader epoch from before the deletion. If a producer's next transaction
/// reached it, that transaction would get the stored outcome of the previous one after an undelete (I36). So the
/// controller neither stores an outcome nor undeletes the topic until these brokers have caught up or lost their
/// session. A broker that may have lost it asks the transaction coordinator about every batch, which refuses it.
final class DeletionProgress {
    private final Leases leases;
    /// For each topic that this controller has kept, the offset of the record that removes it.
    private final Map<Uuid, Long> removedAt = new HashMap<>();
    /// No deletion of an earlier controller has a higher offset.
    private long inheritedOffset;

    DeletionProgress(Leases leases) {
        this.leases = leases;
    }

    void beginAt(long imageEnd) {
        inheritedOffset = imageEnd - 1;
    }

    /// Takes a record of [KeptTopics#RESOURCE]. A topic is removed by the record after the one that keeps it.
    void apply(ConfigRecord record, long offset) {
        Uuid id = KeptTopics.topicOfKey(record.name());
        if (id == null) return;
        if (record.value() == null) removedAt.remove(id);
        else removedAt.put(id, offset + 1);
    }

    /// The brokers that have a replica of the topic, may still serve it and may not know of its deletion.
    List<Integer> lagging(ClusterImage image, KeptTopic topic) {
        long offset = removedAt.getOrDefault(topic.id(), inheritedOffset);
        var lagging = new TreeSet<Integer>();
        for (var each : image.brokers()) {
            int broker = each.getKey();
            if (leases.mayServe(each.getValue()) && !leases.hasApplied(broker, offset)) lagging.add(broker);
        }
        if (!lagging.isEmpty()) lagging.retainAll(KeptHolders.of(image, topic).all());
        return List.copyOf(lagging);
    }
}
