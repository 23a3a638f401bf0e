package moldau.replay;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SequencedMap;
import moldau.client.Refused;
import moldau.client.TopicPartition;
import moldau.client.engine.admin.AdminOffsets;
import moldau.client.engine.admin.ClusterAdmin;
import moldau.records.key.KeyPartitioner;
import moldau.records.key.PartitionerEvidence;
import moldau.wire.Errors;

/// Finds the partitioner of a topic's producers from the places of its newest keys. Older keys may have been written
/// before partitions were added, and the copies of a replay show only what that replay assumed.
final class PartitionerSurvey {
    private static final int PARTITIONS_MAX = 24;
    private static final int KEYS = PartitionerEvidence.KEYS;
    /// How far from its end a partition is searched for records that are not copies, step by step.
    private static final List<Integer> DEPTHS = List.of(KEYS, 1_000, 20_000);

    private record Key(int hash, int partition, List<KeyPartitioner> explainedBy) {}

    private final ClusterAdmin admin;
    private final RangeReader reader;

    PartitionerSurvey(ClusterAdmin admin, RangeReader committed) {
        this.admin = admin;
        this.reader = committed;
    }

    PartitionerEvidence of(String topic) {
        try {
            List<TopicPartition> partitions = admin.topics().partitions(topic);
            return PartitionerEvidence.of(
                    newestKeys(partitions).stream().map(Key::explainedBy).toList(), partitions.size());
        } catch (Refused refused) {
            if (refused.code() != Errors.TOPIC_AUTHORIZATION_FAILED) throw refused;
            return PartitionerEvidence.UNREADABLE;
        }
    }

    private List<Key> newestKeys(List<TopicPartition> partitions) {
        Map<TopicPartition, Long> starts = admin.offsets().at(partitions, AdminOffsets.EARLIEST);
        Map<TopicPartition, Long> ends = reader.consumer().endOffsets(partitions);
        var writtenMs = new HashMap<Key, Long>();
        // The last partitions are the newest, so they have the fewest keys of an earlier partition count.
        var keyless = new ArrayList<>(partitions.reversed().stream().filter(each -> starts.get(each) < ends.get(each))
                .limit(PARTITIONS_MAX).toList());
        var unread = new HashMap<>(ends);
        for (int depth : DEPTHS) {
            var ranges = keyless.stream().map(each -> new RangeReader.Range(
                    each, Math.max(starts.get(each), ends.get(each) - depth), unread.get(each))).toList();
            Map<Integer, SequencedMap<Key, Long>> found = lastKeys(ranges, partitions.size());
            found.values().forEach(writtenMs::putAll);
            keyless.removeIf(each -> found.containsKey(each.partition()));
            ranges.forEach(each -> unread.put(each.partition(), each.from()));
        }
        return writtenMs.keySet().stream().sorted(Comparator.comparing(writtenMs::get, Comparator.reverseOrder()))
                .limit(KEYS).toList();
    }

    /// Returns the last keys in each partition's range, with their timestamps.
    private Map<Integer, SequencedMap<Key, Long>> lastKeys(List<RangeReader.Range> ranges, int count) {
        var found = new LinkedHashMap<Integer, SequencedMap<Key, Long>>();
        reader.read(ranges, () -> false, record -> {
            // librdkafka spreads empty keys at random.
            if (record.key() == null || record.key().length == 0 || !ReplayMark.of(record).isEmpty()) return;
            SequencedMap<Key, Long> keys = found.computeIfAbsent(record.partition(), _ -> new LinkedHashMap<>());
            keys.putLast(new Key(Arrays.hashCode(record.key()), record.partition(),
                    KeyPartitioner.explaining(record.key(), record.partition(), count)), record.timestampMs());
            if (keys.size() > KEYS) keys.pollFirstEntry();
        });
        return found;
    }
}
