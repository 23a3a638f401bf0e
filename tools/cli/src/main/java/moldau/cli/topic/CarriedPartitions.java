package moldau.cli.topic;

import java.util.EnumSet;
import java.util.Set;
import java.util.function.BiConsumer;
import moldau.cli.topic.PlacingProducer.Carried;
import moldau.client.Event;
import moldau.records.key.KeyPartitioner;
import moldau.records.key.KeyPartitioning;
import moldau.records.key.KeyPartitioning.Basis;
import moldau.records.key.KeyPlacement;
import moldau.replay.DeadLetter;

/// Decides about the partition numbers of records that were exported from another topic. Reusing them can put a key
/// into another partition than producers do, and leaving them out can move it.
final class CarriedPartitions {
    /// The odds against a partitioner that explains the rows of an export by chance.
    private static final double ODDS_MIN = 1_000;

    private final PlacingProducer target;
    private final BiConsumer<String, String> notices;
    /// The partitioners that would keep all keys of a CSV export in their partitions.
    private final Set<KeyPartitioner> keeping = EnumSet.allOf(KeyPartitioner.class);
    private long exportedKeys;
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

    /// Notes where a row of a CSV export has been. Its key decides where it goes.
    void see(Event event, int exportedFrom) {
        if (isFinished || exportedFrom == Event.ANY || !KeyPlacement.isPlacedByKey(event)) return;
        keeping.retainAll(KeyPartitioner.explaining(event.key(), exportedFrom, target.partitionCount()));
        exportedKeys++;
    }

    /// Call this when all rows have been seen once. A topic without keys gets the partitioner of the exported one.
    void finish() {
        isFinished = true;
        if (keeping.isEmpty() || Math.pow(target.partitionCount(), exportedKeys) < ODDS_MIN) return;
        if (target.choice().basis() == Basis.NO_KEYS) target.adopt(keeping.iterator().next());
    }
}
