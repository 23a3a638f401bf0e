package moldau.cli.topic;

import java.util.function.BiConsumer;
import java.util.function.IntSupplier;
import moldau.client.Event;
import moldau.client.Murmur2;
import moldau.replay.DeadLetter;

/// Checks the partition numbers of records exported from another topic. Reusing them can put a key into another
/// partition than producers do.
///
/// @param count gives the target topic's number of partitions
/// @param notices prints the first notice of each kind, given the kind and the text
record CarriedPartitions(IntSupplier count, BiConsumer<String, String> notices) {
    Event checked(Event event, long line) {
        if (event.partition() == Event.ANY) return event;
        DeadLetter letter = DeadLetter.of(event.headers());
        if (letter != null && letter.origin() != null && letter.origin().topic().equals(event.topic())) {
            notices.accept("letters", "dead letters go back to the partitions that they came from; moldau replay also"
                    + " removes their error headers, and sends none twice");
            int origin = letter.origin().partition();
            return new Event(event.topic(), origin < count.getAsInt() ? origin : Event.ANY, event.timestampMs(),
                    event.key(), event.value(), event.headers());
        }
        if (event.key() == null || event.partition() >= count.getAsInt()) return event;
        int hashed = Murmur2.partition(event.key(), count.getAsInt());
        if (hashed != event.partition()) {
            notices.accept("partition", "line " + line + " goes to partition " + event.partition() + " as it says, but"
                    + " Java's producers put its key into partition " + hashed + "; to partition by key, leave the"
                    + " partition out, or copy with moldau replay --to");
        }
        return event;
    }
}
