package moldau.cli.topic;

import java.util.function.BiConsumer;
import moldau.cli.topic.PlacingProducer.Carried;
import moldau.client.Event;
import moldau.records.key.AmbiguousKey;
import moldau.records.key.ExportedKeys;
import moldau.records.key.KeyPartitioner;
import moldau.records.key.KeyPartitioning;
import moldau.records.key.KeyPartitioning.Basis;
import moldau.records.key.KeyPlacement;
import moldau.replay.DeadLetter;

/// Decides about the partition numbers of records that were exported from another topic. Reusing them can put a key
/// into another partition than producers do, and leaving them out can move it.
final class CarriedPartitions {
    private final PlacingProducer target;
    private final BiConsumer<String, String> notices;
    private final ExportedKeys exportedKeys = new ExportedKeys();
    /// What the topic showed before the first carried record was written; null until then.
    private KeyPartitioning before;
    private boolean isCompacted;
    private boolean isFinished;

    /// @param notices prints the first notice of each kind, given the kind and the text
    CarriedPartitions(PlacingProducer target, BiConsumer<String, String> notices) {
        this.target = target;
        this.notices = notices;
    }

    /// Refuses a record whose partition is in doubt. An import thus does so before it writes its first one.
    Event checked(Event event, long line) {
        if (KeyPlacement.isPlacedByKey(event)) target.placed(event);
        if (event.partition() == Event.ANY) return event;
        DeadLetter letter = DeadLetter.of(event.headers());
        if (letter != null && letter.origin() != null && letter.origin().topic().equals(event.topic())) {
            notices.accept("letters", "dead letters go back to the partitions that they came from; moldau replay also"
                    + " removes their error headers, and sends none twice");
            int origin = letter.origin().partition();
            return KeyPlacement.inPartition(event, origin < target.partitionCount() ? origin : Event.ANY);
        }
        if (event.key() == null || target.carried() == Carried.KEPT) return event;
        if (target.carried() == Carried.DROPPED) return KeyPlacement.inPartition(event, Event.ANY);
        if (event.partition() >= target.partitionCount() || mayStay(event)) return event;
        throw PlacingProducer.ambiguous("line " + line + " names partition " + event.partition() + ", but the topic's"
                + " producers put its key into another")
                .hint("to partition by key", "--partitioner " + before.partitioner())
                .hint("to obey the lines", "--keep-partitions");
    }

    private boolean mayStay(Event event) {
        if (before == null) {
            before = target.choice();
            isCompacted = before.basis() == Basis.NO_KEYS && target.isCompacted();
        }
        int count = target.partitionCount();
        if (before.basis() == Basis.SHOWN) return before.partition(event.key(), count) == event.partition();
        return !isCompacted || !KeyPartitioner.explaining(event.key(), event.partition(), count).isEmpty();
    }

    /// Notes where a row of a CSV export has been. Its key decides where it goes, unless the user says otherwise.
    Event exported(Event event, int partition) {
        if (partition == Event.ANY || event.partition() != Event.ANY) return event;
        if (target.keepsPartitions()) return KeyPlacement.inPartition(event, partition);
        if (!isFinished && event.key() != null) exportedKeys.see(event, partition);
        return event;
    }

    /// Call this when all rows have been seen once. A topic without keys gets the partitioner of the exported one.
    void finish() {
        isFinished = true;
        if (exportedKeys.isEmpty() || target.choice().basis() != Basis.NO_KEYS) return;
        try {
            KeyPartitioner found = exportedKeys.partitioner(target.partitionCount(), target::isCompacted);
            target.adopt(found);
            if (found == KeyPartitioner.JAVA) return;
            notices.accept("hash", "keys are placed by the partitioner '" + found + "', which the export shows");
        } catch (AmbiguousKey e) {
            throw PlacingProducer.ambiguous(e.getMessage())
                    .hint("to partition by key", "--partitioner java|librdkafka|sarama")
                    .hint("to obey the rows", "--keep-partitions").hint("written", "nothing");
        }
    }
}
