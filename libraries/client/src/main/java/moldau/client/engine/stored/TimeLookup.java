package moldau.client.engine.stored;

import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Supplier;
import moldau.client.Refused;
import moldau.client.TopicPartition;
import moldau.client.engine.admin.AdminOffsets;
import moldau.client.engine.admin.ClusterAdmin;
import moldau.wire.Errors;
import moldau.wire.Uuid;
import moldau.wire.batch.Batch;
import moldau.wire.batch.Records;

/// Finds where the records from a time on begin, for callers that must not pass over any of them.
///
/// Apache Kafka looks for a time only in the first segment that has reached it. If that segment's matches have been
/// deleted, it answers that there is no record, whatever the later segments hold. So that answer is checked against
/// the partition's largest timestamp.
public final class TimeLookup {
    private TimeLookup() {}

    /// As [#firstOffsets(Admin, Map)], with one time for all partitions.
    public static Map<TopicPartition, Long> firstOffsets(ClusterAdmin admin, Collection<TopicPartition> partitions,
            long ms) {
        var timesMs = new TreeMap<TopicPartition, Long>();
        for (TopicPartition each : partitions) timesMs.put(each, ms);
        return firstOffsets(admin, timesMs);
    }

    /// Returns each partition's first offset at or after its time, or -1 if there is none. A partition is left out if
    /// it has to be read from its start. Blocks.
    public static Map<TopicPartition, Long> firstOffsets(ClusterAdmin admin, Map<TopicPartition, Long> timesMs) {
        var firsts = new TreeMap<TopicPartition, Long>();
        var doubted = new TreeMap<TopicPartition, Long>();
        admin.offsets().at(timesMs).forEach((partition, first) -> {
            firsts.put(partition, first.offset());
            if (first.offset() < 0) doubted.put(partition, AdminOffsets.MAX_TIMESTAMP);
        });
        if (doubted.isEmpty()) return firsts;
        var reached = new TreeMap<TopicPartition, Long>();
        try {
            admin.offsets().at(doubted).forEach((partition, latest) -> {
                if (latest.timestampMs() >= timesMs.get(partition)) reached.put(partition, timesMs.get(partition));
            });
        } catch (Refused refused) {
            // Not every broker can name the largest timestamp, and then its first answer stands.
            if (Errors.retriable(refused.code())) throw refused;
        }
        // The record with the largest timestamp may have arrived after the first answer.
        admin.offsets().at(reached).forEach((partition, first) -> {
            if (first.offset() < 0) firsts.remove(partition);
            else firsts.put(partition, first.offset());
        });
        return firsts;
    }

    /// As [#firstOffsets(Admin, Map)], but it reads the partitions that that leaves out.
    ///
    /// @param ends offsets up to which the partitions are committed
    public static Map<TopicPartition, Long> allFirstOffsets(
            ClusterAdmin admin, Map<TopicPartition, Long> timesMs, Map<TopicPartition, Long> ends) {
        Map<TopicPartition, Long> firsts = firstOffsets(admin, timesMs);
        timesMs.forEach((each, ms) ->
                firsts.computeIfAbsent(each, _ -> firstOffsetByReading(admin, each, ms, ends.get(each))));
        return firsts;
    }

    /// Reads a partition that [#firstOffsets(Admin, Map)] has left out, until a record has reached the time. Blocks.
    ///
    /// @param end an offset up to which the partition is committed
    /// @return the offset of that record, or -1 if there is none
    public static long firstOffsetByReading(ClusterAdmin admin, TopicPartition partition, long timeMs, long end) {
        long start = startOf(admin, partition);
        while (true) {
            try {
                return firstOffsetBetween(admin, partition, timeMs, start, end);
            } catch (Refused refused) {
                // Retention may have overtaken the read.
                long newStart = refused.code() == Errors.OFFSET_OUT_OF_RANGE ? startOf(admin, partition) : start;
                if (newStart <= start) throw refused;
                start = newStart;
            }
        }
    }

    private static long startOf(ClusterAdmin admin, TopicPartition partition) {
        return admin.offsets().at(List.of(partition), AdminOffsets.EARLIEST).get(partition);
    }

    private static long firstOffsetBetween(ClusterAdmin admin, TopicPartition partition, long timeMs, long start,
            long end) {
        Supplier<Batch> batches = new StoredBatches(admin, partition, Uuid.ZERO).between(start, end);
        try (var records = new Records()) {
            for (Batch batch = batches.get(); batch != null; batch = batches.get()) {
                if (batch.maxTimestamp() < timeMs) continue;
                for (records.over(batch); records.pass();) {
                    if (records.offset() >= start && records.timestamp() >= timeMs) return records.offset();
                }
            }
        }
        return -1;
    }
}
