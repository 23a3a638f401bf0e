package moldau.cli.topic;

import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.function.BiConsumer;
import moldau.client.Event;
import moldau.records.key.KeyPartitioner;
import moldau.records.key.KeyPlacement;
import moldau.replay.DeadLetter;

/// Checks the partition numbers of records exported from another topic. Reusing them can put a key into another
/// partition than producers do, and leaving them out can move it.
final class CarriedPartitions {
    private final PlacingProducer target;
    private final BiConsumer<String, String> notices;
    /// The lines of a CSV export whose keys get another partition than they had.
    private long moved;
    /// The partitioners that would have kept all keys of a CSV export in their partitions.
    private final Set<KeyPartitioner> keeping = EnumSet.allOf(KeyPartitioner.class);
    private boolean isFinished;

    /// @param notices prints the first notice of each kind, given the kind and the text
    CarriedPartitions(PlacingProducer target, BiConsumer<String, String> notices) {
        this.target = target;
        this.notices = notices;
    }

    /// Checks a record that names its partition.
    Event checked(Event event, long line) {
        if (event.partition() == Event.ANY) return event;
        DeadLetter letter = DeadLetter.of(event.headers());
        if (letter != null && letter.origin() != null && letter.origin().topic().equals(event.topic())) {
            notices.accept("letters", "dead letters go back to the partitions that they came from; moldau replay also"
                    + " removes their error headers, and sends none twice");
            int origin = letter.origin().partition();
            return new Event(event.topic(), origin < target.partitionCount() ? origin : Event.ANY,
                    event.timestampMs(), event.key(), event.value(), event.headers());
        }
        if (event.key() == null || event.partition() >= target.partitionCount()) return event;
        int hashed = target.partitioner().partition(event.key(), target.partitionCount());
        if (hashed != event.partition()) {
            notices.accept("partition", "line " + line + " goes to partition " + event.partition() + " as it says, but"
                    + (target.partitioner() == KeyPartitioner.JAVA ? " Java's" : " the topic's") + " producers put its"
                    + " key into partition " + hashed + "; to partition by key, leave the partition out, or copy with"
                    + " moldau replay --to");
        }
        return event;
    }

    /// Notes where a row of a CSV export has been. Its key decides where it goes.
    void see(Event event, int exportedFrom) {
        if (isFinished || exportedFrom == Event.ANY || !KeyPlacement.isPlacedByKey(event)) return;
        List<KeyPartitioner> explaining = KeyPartitioner.explaining(event.key(), exportedFrom, target.partitionCount());
        keeping.retainAll(explaining);
        if (!explaining.contains(target.partitioner())) moved++;
    }

    /// Call this when all rows have been seen once.
    void finish() {
        isFinished = true;
        if (moved == 0) return;
        notices.accept("moved", "rows whose key goes to another partition than it was exported from: " + moved
                + (keeping.isEmpty() ? "" : "; --partitioner " + keeping.iterator().next() + " keeps them there"));
    }
}
