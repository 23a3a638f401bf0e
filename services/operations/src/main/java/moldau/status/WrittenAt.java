package moldau.status;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.function.Supplier;
import moldau.client.Consumer;
import moldau.client.Received;
import moldau.client.TopicPartition;

/// When the record at an offset was written: the time by which a reader that stands there is behind.
/// Records are read for it, one for each place, and what was read is remembered.
public final class WrittenAt {
    private record Place(TopicPartition partition, long offset) {}

    /// More places are looked up the next time.
    private static final int PLACES_MAX = 500;
    private static final Duration PATIENCE = Duration.ofMillis(1_500);

    private final Supplier<Consumer> consumers;
    private Map<Place, Long> known = new HashMap<>();

    /// @param consumers gives a new one each time
    public WrittenAt(Supplier<Consumer> consumers) {
        this.consumers = consumers;
    }

    /// -1 if it is not known.
    public synchronized long of(TopicPartition partition, long offset) {
        return known.getOrDefault(new Place(partition, offset), -1L);
    }

    /// Looks up what is not known yet, and forgets all other places.
    ///
    /// @param places offsets that are there, by partition
    public synchronized void learn(Map<TopicPartition, ? extends NavigableSet<Long>> places) {
        var kept = new HashMap<Place, Long>();
        var wanted = new ArrayList<Place>();
        places.forEach((partition, offsets) -> {
            for (long offset : offsets) {
                var place = new Place(partition, offset);
                Long time = known.get(place);
                if (time != null) kept.put(place, time);
                else if (wanted.size() < PLACES_MAX) wanted.add(place);
            }
        });
        known = kept;
        // A partition has one position, so places of one partition take turns.
        while (!wanted.isEmpty()) {
            var round = new HashMap<TopicPartition, Place>();
            for (Place each : wanted) round.putIfAbsent(each.partition, each);
            wanted.removeAll(round.values());
            read(round);
        }
    }

    private void read(Map<TopicPartition, Place> places) {
        long deadline = System.nanoTime() + PATIENCE.toNanos();
        try (Consumer consumer = consumers.get()) {
            consumer.assign(places.keySet());
            places.forEach((partition, place) -> consumer.seek(partition, place.offset));
            var open = new HashMap<>(places);
            while (!open.isEmpty() && System.nanoTime() < deadline) {
                List<Received> records = consumer.poll(Duration.ofMillis(200));
                for (Received each : records) {
                    var partition = new TopicPartition(each.topic(), each.partition());
                    // The first that comes: compaction may have taken the one that was there.
                    Place place = open.remove(partition);
                    if (place == null) continue;
                    known.put(place, each.timestampMs());
                    // A paused partition keeps what was fetched, and seeking drops that.
                    consumer.pause(List.of(partition));
                    consumer.seek(partition, 0);
                }
            }
        }
    }
}
