package moldau.records.key;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.SequencedMap;
import moldau.client.engine.admin.ClusterAdmin;
import moldau.records.key.KeyEvidence.Sight;

/// A sample of the keys that a topic has.
public final class StoredKeys {
    private static final int PARTITIONS_MAX = 8;
    private static final int KEYS_PER_PARTITION = 200;
    private static final int BYTES_PER_PARTITION = 4 << 20;
    /// How far from its end a partition is read. The second look is for a topic whose last records show too little,
    /// because they have few keys or are tombstones.
    private static final List<Integer> DEPTHS = List.of(200, 10_000);

    private record Key(ByteBuffer bytes, int partition) {}

    private record Sighting(Key key, long timestampMs, boolean isTombstone) {}

    private final TopicLogs topic;
    /// The last value and the last tombstone of each key in each partition, the newest first.
    private List<Sighting> sightings = new ArrayList<>();
    /// Whether the sample has every key that the topic has.
    private boolean isWhole;

    private StoredKeys(TopicLogs topic) {
        this.topic = topic;
    }

    /// Reads the last keys of some partitions. Blocks.
    public static StoredKeys of(ClusterAdmin admin, String topic) {
        var keys = new StoredKeys(TopicLogs.of(admin, topic));
        if (!keys.isReadable()) return keys;
        for (int depth : DEPTHS) {
            if (!keys.read(depth) || keys.isEnough()) break;
        }
        return keys;
    }

    private boolean isEnough() {
        long values = sightings.stream().filter(each -> !each.isTombstone).count();
        return values >= (topic.partitionCount() == 1 ? 1 : KeyEvidence.KEYS);
    }

    /// @return whether the logs have older records
    private boolean read(int depth) {
        List<Sighting> earlier = sightings.reversed();
        sightings = new ArrayList<>();
        // The last partitions are the newest, so they have the fewest keys of an earlier partition count.
        List<TopicLogs.Log> filled = topic.logs().reversed().stream().filter(it -> it.start() < it.end()).toList();
        isWhole = topic.logs().size() == topic.partitionCount() && filled.size() <= PARTITIONS_MAX
                && topic.logs().stream().allMatch(each -> each.end() - each.start() <= depth);
        boolean hasOlder = false;
        var starts = new LinkedHashMap<TopicLogs.Log, Long>();
        filled.stream().limit(PARTITIONS_MAX).forEach(it -> starts.put(it, Math.max(it.start(), it.end() - depth)));
        var reader = new KeyReader(topic.admin(), starts);
        for (TopicLogs.Log log : starts.keySet()) {
            boolean isRead = read(reader, log);
            isWhole &= isRead;
            hasOlder |= isRead && starts.get(log) > log.start();
        }
        // A deeper read may have used up its bytes before it came to the keys of the earlier one.
        sightings.addAll(earlier);
        sightings.sort(Comparator.comparingLong(Sighting::timestampMs));
        var seen = new HashSet<List<Object>>();
        sightings = sightings.reversed().stream().filter(each -> seen.add(List.of(each.key, each.isTombstone)))
                .toList();
        return hasOlder;
    }

    /// @return whether the read has reached the end
    private boolean read(KeyReader reader, TopicLogs.Log log) {
        var values = new LinkedHashMap<Key, Sighting>();
        var tombstones = new LinkedHashMap<Key, Sighting>();
        TopicLogs.Progress progress = reader.read(log, BYTES_PER_PARTITION, record -> {
            var key = new Key(ByteBuffer.wrap(TopicLogs.copy(record.key())), log.partition().partition());
            SequencedMap<Key, Sighting> last = record.isTombstone() ? tombstones : values;
            last.putLast(key, new Sighting(key, record.timestampMs(), record.isTombstone()));
            if (last.size() <= KEYS_PER_PARTITION) return;
            last.pollFirstEntry();
            isWhole = false;
        });
        sightings.addAll(values.values());
        sightings.addAll(tombstones.values());
        return progress.nextOffset() >= log.end();
    }

    public boolean isReadable() {
        return topic.isReadable();
    }

    /// The keys, the newest first.
    public List<byte[]> newest() {
        return sightings.stream().map(each -> each.key.bytes.array()).toList();
    }

    /// Whether the sample has no key although the topic may have had some, as after retention has emptied it.
    public boolean mayHaveMissedAll() {
        return sightings.isEmpty() && !(isWhole && topic.logs().stream().allMatch(each -> each.start() == 0));
    }

    /// Tombstones count only if there is nothing else, because they follow a key to any partition. librdkafka spreads
    /// empty keys at random.
    KeyEvidence evidence() {
        boolean hasValues = sightings.stream().anyMatch(each -> !each.isTombstone);
        return new KeyEvidence(sight(), topic.partitionCount(), sightings.stream()
                .filter(each -> each.isTombstone != hasValues && each.key.bytes.hasRemaining())
                .map(each -> new KeyEvidence.Place(each.key.bytes.array(), each.key.partition)).toList());
    }

    private Sight sight() {
        if (!isReadable()) return topic.logs().stream().anyMatch(each -> each.end() > 0) ? Sight.CLOSED : Sight.NONE;
        if (sightings.isEmpty()) return mayHaveMissedAll() ? Sight.GONE : Sight.NONE;
        return isWhole ? Sight.ALL : Sight.NEWEST;
    }
}
