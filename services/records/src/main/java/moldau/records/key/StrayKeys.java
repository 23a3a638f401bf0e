package moldau.records.key;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import moldau.wire.Uuid;

/// Finds the keys that have a value in another partition than their hash names, because another client wrote them or
/// partitions were added since. It reads the topic once, and then only what is new. Not thread-safe.
final class StrayKeys {
    private final KeyPartitioner partitioner;
    private final Uuid topicId;
    private final List<Searched> partitions = new ArrayList<>();
    private final int keysMax;
    private int keyCount;
    private boolean hasStrays;

    private static final class Searched {
        /// The fingerprints of its stray keys. A collision costs only a needless tombstone.
        private final Set<Long> strays = new HashSet<>();
        private long nextOffset;
        private boolean isBehind = true;
        private boolean hasOverflowed;
    }

    StrayKeys(TopicLogs topic, KeyPartitioner partitioner, int keysMax) {
        this.partitioner = partitioner;
        this.topicId = topic.topicId();
        this.keysMax = keysMax;
        for (int i = 0; i < topic.partitionCount(); i++) partitions.add(new Searched());
    }

    /// Whether what was found still holds.
    boolean isOf(TopicLogs topic, KeyPartitioner current) {
        return topic.topicId().equals(topicId) && topic.partitionCount() == partitions.size() && current == partitioner;
    }

    /// Reads on, for about `bytesMax`. Each partition gets its share, so that a large one does not hide the others.
    void catchUp(TopicLogs topic, long bytesMax) {
        partitions.forEach(each -> each.isBehind = true);
        if (!topic.isReadable()) return;
        long bytesLeft = bytesMax;
        int logsLeft = topic.logs().size();
        var reader = new KeyReader(topic.admin(),
                topic.logs().stream().collect(Collectors.toMap(each -> each, this::firstUnsearched)));
        for (TopicLogs.Log log : topic.logs()) {
            int index = log.partition().partition();
            Searched searched = partitions.get(index);
            TopicLogs.Progress progress = reader.read(log, bytesLeft / logsLeft--, record -> see(index, record));
            bytesLeft -= progress.bytes();
            searched.nextOffset = Math.min(progress.nextOffset(), log.end());
            searched.isBehind = searched.nextOffset < log.end();
        }
    }

    private long firstUnsearched(TopicLogs.Log log) {
        long next = partitions.get(log.partition().partition()).nextOffset;
        // A log that has lost its end may have other records at those offsets.
        return next > log.end() ? log.start() : Math.max(log.start(), next);
    }

    private void see(int index, TopicLogs.Keyed record) {
        byte[] key = TopicLogs.copy(record.key());
        if (partitioner.partition(key, partitions.size()) == index) return;
        Searched searched = partitions.get(index);
        if (record.isTombstone()) {
            // The tombstone of a transaction may have been aborted.
            if (!record.isTransactional() && searched.strays.remove(Fingerprint.of(key))) keyCount--;
            return;
        }
        hasStrays = true;
        if (keyCount == keysMax) searched.hasOverflowed |= !searched.strays.contains(Fingerprint.of(key));
        else if (searched.strays.add(Fingerprint.of(key))) keyCount++;
    }

    /// The partitions that have this key, apart from that of its hash. In a topic that may have stray keys,
    /// a partition that was not searched to its end may have any key.
    List<Integer> partitionsOf(byte[] key) {
        if (!hasStrays) return List.of();
        int own = partitioner.partition(key, partitions.size());
        long hash = Fingerprint.of(key);
        return IntStream.range(0, partitions.size()).filter(i -> i != own && mayHave(partitions.get(i), hash))
                .boxed().toList();
    }

    private static boolean mayHave(Searched partition, long hash) {
        return partition.isBehind || partition.hasOverflowed || partition.strays.contains(hash);
    }

    /// For a compacted topic, in which a key that a tombstone has missed would stay for good.
    void expectStrays() {
        hasStrays = true;
    }

    boolean isBehind() {
        return partitions.stream().anyMatch(each -> each.isBehind);
    }
}
