package moldau.replay;

import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;
import java.util.function.LongConsumer;
import moldau.client.Event;
import moldau.client.Received;
import moldau.client.TopicPartition;
import moldau.client.engine.admin.ClusterAdmin;
import moldau.records.key.AmbiguousKey;
import moldau.records.key.KeyPartitioner;
import moldau.records.key.KeyPartitioning;
import moldau.records.key.KeyPartitioning.Basis;
import moldau.records.key.KeyPlacement;
import moldau.replay.ReplayRequest.Option;
import moldau.replay.ReplayTally.Remark;

/// Decides what is sent for a record, and to which topic and partition.
final class ReplayRouting {
    final ReplayTargets topics;
    final ReplayedCopies copies;
    final CompactedKeys compacted;
    /// Sentences about the partitioners that were found.
    final Set<String> notes = new LinkedHashSet<>();

    private final ClusterAdmin admin;
    private final ReplayRequest request;
    private final OriginalRecords originals;
    private final CommittedOffsets committed;
    /// One decision for each topic, so that records are sent where the preview has shown them.
    private final Map<String, KeyPartitioning> partitionings = new HashMap<>();

    ReplayRouting(ClusterAdmin admin, ReplayRequest request, Replay.Readers readers, LongConsumer memory) {
        this.admin = admin;
        this.request = request;
        this.topics = new ReplayTargets(admin, request.journal());
        this.copies = new ReplayedCopies(admin, readers, topics, request.topic(), memory);
        this.originals = new OriginalRecords(admin, readers.lookups());
        this.committed = new CommittedOffsets(admin, readers.committed(), memory);
        this.compacted = new CompactedKeys(admin, readers, topics, request.topic(), memory);
    }

    /// Returns null if neither the request nor the record names a topic.
    String target(ReplayRecord record) {
        if (request.target() != null) return request.target();
        return record.origin() == null ? null : record.origin().topic();
    }

    /// Adds the original to a dead letter that may lack parts of it.
    ReplayRecord completed(ReplayRecord record) {
        if (!record.mayLackParts() || !topics.exists(record.origin())) return record;
        return new ReplayRecord(record.stored(), record.letter(), originals.find(record.stored(), record.letter()));
    }

    /// Consumers and queues read aborted records by default, so a committed dead letter can be about one.
    ///
    /// @return null if the record was committed
    Remark doubtOfCommit(ReplayRecord record) {
        if (record.letter() == null) return null;
        if (!topics.exists(record.origin())) return Remark.UNCHECKED;
        return switch (committed.at(record.origin(), record.letter().offset())) {
            case COMMITTED -> null;
            case UNDECIDED -> Remark.UNDECIDED;
            case UNREADABLE -> Remark.UNCHECKED;
            case ABSENT -> originals.isInLog(record.stored(), record.letter()) ? Remark.ABORTED : Remark.UNCHECKED;
        };
    }

    /// Returns the timestamp with which the record was first written, or -1 if that is not known.
    long firstTimestampMs(ReplayRecord record) {
        DeadLetter letter = record.letter();
        if (letter == null || record.original() != null) return record.content().timestampMs();
        if (letter.timestampMs() >= 0) return letter.timestampMs();
        // Streams and Connect, which name no group, give a dead letter the timestamp of its record.
        if (letter.group() == null) return record.stored().timestampMs();
        Received original = topics.exists(letter.origin()) ? originals.find(record.stored(), letter) : null;
        return original == null ? -1 : original.timestampMs();
    }

    Event event(ReplayRecord record) {
        return new Event(target(record), partition(record), timestampMs(record), record.content().key(),
                record.content().value(), ReplayMark.added(record.headers(), record.stored()));
    }

    private long timestampMs(ReplayRecord record) {
        if (!request.has(Option.KEEP_TIME)) return Event.NOW;
        long firstMs = firstTimestampMs(record);
        return firstMs < 0 ? record.stored().timestampMs() : firstMs;
    }

    /// Chooses the target partition. In its own topic a record keeps its partition, because its producer may have used
    /// any partitioner. In another topic it joins its key.
    int partition(ReplayRecord record) {
        String target = target(record);
        int count = topics.partitions(target);
        TopicPartition origin = record.origin();
        byte[] key = record.content().key();
        boolean fits = origin != null && origin.partition() < count && topics.partitions(origin.topic()) == count;
        if (key == null || count == 1) return fits ? origin.partition() : (int) (record.stored().offset() % count);
        if (request.partitioner() != null) return request.partitioner().partition(key, count);
        boolean mayStay = fits && !request.has(Option.BY_KEY);
        if (mayStay && (origin.topic().equals(target) || request.has(Option.KEEP_PARTITIONS))) {
            return origin.partition();
        }

        KeyPartitioning found = partitioningOf(target);
        if (found.basis() == Basis.NO_KEYS && found.refusal() == null) {
            if (mayStay) return origin.partition();
            // A topic that is filled from another one is most likely written by the same producers afterwards.
            if (topics.exists(origin) && partitioningOf(origin.topic()).basis() == Basis.SHOWN) {
                notePartitionerOf(origin.topic());
                return partitioningOf(origin.topic()).partitioner().partition(key, count);
            }
        }
        if (found.basis() == Basis.SHOWN) notePartitionerOf(target);
        try {
            return found.partition(key, count);
        } catch (AmbiguousKey e) {
            throw new ReplayFailure("In " + target + ", " + e.getMessage() + ". Name the partitioner (--partitioner)"
                    + (fits ? ", or keep the partition numbers (--keep-partitions)." : "."));
        }
    }

    private KeyPartitioning partitioningOf(String topic) {
        return partitionings.computeIfAbsent(topic, _ -> new KeyPlacement(
                () -> admin, topic, KeyPlacement.Limits.OF_SERVICE).choose(null, topics.partitions(topic)));
    }

    private void notePartitionerOf(String topic) {
        notes.add("Keys are placed by the partitioner '" + partitioningOf(topic).partitioner() + "', as in " + topic
                + ".");
    }

    /// Whether the default partitioner of any client would choose this partition today.
    boolean isWhereKeyHashes(ReplayRecord record, TopicPartition chosen) {
        byte[] key = record.content().key();
        return key == null
                || !KeyPartitioner.explaining(key, chosen.partition(), topics.partitions(chosen.topic())).isEmpty();
    }
}
