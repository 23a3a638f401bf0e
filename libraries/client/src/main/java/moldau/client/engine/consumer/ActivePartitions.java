package moldau.client.engine.consumer;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.TreeMap;
import moldau.client.TopicPartition;

/// The assigned partitions that a poll has to check. The others are quiet: they have a position and no buffered
/// records, and are part of a fetch session. A quiet partition becomes active again when a fetch response names it,
/// when the application seeks or pauses it, or when the metadata changes. Only the consumer's thread uses this class.
final class ActivePartitions {
    private final Collection<ReadPosition> assigned;
    private final TreeMap<TopicPartition, ReadPosition> active = new TreeMap<>();
    private Object metadataVersion;
    /// The earliest time at which a quiet partition has to go back from its preferred read replica to its leader.
    private long wakeAtMs = Long.MAX_VALUE;

    /// @param assigned a live view of the consumer's assigned partitions
    ActivePartitions(Collection<ReadPosition> assigned) {
        this.assigned = assigned;
    }

    void add(ReadPosition reading) {
        active.put(reading.partition, reading);
    }

    void retain(Collection<TopicPartition> partitions) {
        wakeAll();
        active.keySet().retainAll(partitions);
    }

    /// Returns a copy of the active partitions, sorted by topic and partition.
    List<ReadPosition> list() {
        return new ArrayList<>(active.values());
    }

    /// Returns a copy of the active partitions that begins after `last`, and wraps around.
    List<ReadPosition> after(TopicPartition last) {
        if (active.size() <= 1) return list();
        var order = new ArrayList<>(active.tailMap(last, false).values());
        order.addAll(active.headMap(last, true).values());
        return order;
    }

    /// Makes the partition quiet: polls skip it, and the fetch session keeps fetching it, until [ReadPosition#wake].
    void makeQuiet(ReadPosition reading, WantedOffset wanted, BrokerSession in) {
        active.remove(reading.partition);
        in.quiet.add(wanted);
        if (reading.near != ReadPosition.NOBODY) wakeAtMs = Math.min(wakeAtMs, reading.nearUntilMs);
        reading.onWake(() -> {
            in.quiet.remove(wanted);
            add(reading);
        });
    }

    /// Wakes all partitions if one of them may have to be fetched from another broker now.
    void refresh(Object metadataVersion, long nowMs) {
        if (metadataVersion != this.metadataVersion || nowMs >= wakeAtMs) wakeAll();
        this.metadataVersion = metadataVersion;
    }

    void wakeAll() {
        wakeAtMs = Long.MAX_VALUE;
        assigned.forEach(ReadPosition::wake);
    }

    /// Whether every assigned partition is either active or only waiting for records, so that polls may skip the quiet
    /// ones (I101).
    boolean missesNothing(long nowMs) {
        return assigned.stream().allMatch(each -> active.get(each.partition) == each || each.onlyAwaitsRecords(nowMs));
    }
}
