package moldau.replay;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.zip.CRC32;
import moldau.client.Admin;
import moldau.client.Event;
import moldau.client.Murmur2;
import moldau.client.Received;
import moldau.client.Refused;
import moldau.client.TopicPartition;
import moldau.replay.ReplayRequest.Option;
import moldau.wire.Errors;
import moldau.wire.message.MetadataResponse;

/// Decides what is sent for a record, and to which topic and partition.
final class ReplayRouting {
    /// The limit on distinct topics to look up. Their names come from headers, so a producer of dead letters could
    /// invent any number.
    private static final int TOPICS_MAX = 1_000;
    private static final String CLEANUP = "cleanup.policy";

    private final Admin admin;
    private final ReplayRequest request;
    private final OriginalRecords originals;
    private final Map<String, Integer> partitionCounts = new HashMap<>();
    private final Map<String, Boolean> compacted = new HashMap<>();

    ReplayRouting(Admin admin, ReplayRequest request, OriginalRecords originals) {
        this.admin = admin;
        this.request = request;
        this.originals = originals;
    }

    /// Returns null if neither the request nor the record names a topic.
    String target(ReplayRecord record) {
        if (request.target() != null) return request.target();
        return record.origin() == null ? null : record.origin().topic();
    }

    /// Adds the original to a dead letter that may lack parts of it.
    ReplayRecord completed(ReplayRecord record) {
        TopicPartition origin = record.origin();
        if (!record.mayLackParts() || origin == null || origin.partition() >= partitions(origin.topic())) return record;
        return new ReplayRecord(record.stored(), record.letter(), originals.find(record.stored(), record.letter()));
    }

    Event event(ReplayRecord record) {
        Received content = record.content();
        long timestampMs = request.has(Option.KEEP_TIME) ? content.timestampMs() : Event.NOW;
        return new Event(target(record), partition(record), timestampMs, content.key(), content.value(),
                ReplayMark.added(record.headers(), record.stored()));
    }

    /// Chooses the target partition. The record's original partition is preferred, because its producer may have used
    /// any partitioner.
    int partition(ReplayRecord record) {
        int count = partitions(target(record));
        TopicPartition origin = record.origin();
        byte[] key = record.content().key();
        boolean fits = origin != null && origin.partition() < count && partitions(origin.topic()) == count;
        if (fits && (key == null || !request.has(Option.BY_KEY))) return origin.partition();
        return key == null ? (int) (record.stored().offset() % count) : Murmur2.partition(key, count);
    }

    /// Whether the default partitioner of Java's client or of librdkafka would choose the same partition today.
    boolean isWhereKeyHashes(ReplayRecord record) {
        byte[] key = record.content().key();
        if (key == null) return true;
        int count = partitions(target(record));
        int partition = partition(record);
        var crc = new CRC32();
        crc.update(key);
        return partition == Murmur2.partition(key, count) || partition == crc.getValue() % count;
    }

    /// Returns 0 for a topic that does not exist, is internal, or is hidden from the caller.
    int partitions(String topic) {
        if (partitionCounts.size() > TOPICS_MAX) {
            throw new ReplayFailure("The dead letters name more than " + TOPICS_MAX + " topics. Choose fewer offsets.");
        }
        return partitionCounts.computeIfAbsent(topic, this::lookUpPartitions);
    }

    private int lookUpPartitions(String name) {
        if (!name.matches("[\\w.-]{1,249}") || name.equals(request.journal())) return 0;
        try {
            MetadataResponse.Topic topic = admin.topic(name);
            return topic == null || topic.isInternal() ? 0 : topic.partitions().size();
        } catch (Refused e) {
            if (e.code() == Errors.TOPIC_AUTHORIZATION_FAILED || e.code() == Errors.INVALID_TOPIC_EXCEPTION) return 0;
            throw e;
        }
    }

    /// Returns false if the caller may not read the topic's settings.
    boolean isCompacted(String topic) {
        return compacted.computeIfAbsent(topic, _ -> admin.configs(Admin.TOPIC, List.of(topic), List.of(CLEANUP))
                .getOrDefault(topic, List.of()).stream()
                .anyMatch(each -> each.value() != null && each.value().contains("compact")));
    }
}
