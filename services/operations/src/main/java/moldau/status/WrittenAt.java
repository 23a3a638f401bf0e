package moldau.status;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Set;
import java.util.function.Supplier;
import moldau.client.Consumer;
import moldau.client.Received;
import moldau.client.Refused;
import moldau.client.TopicPartition;
import moldau.client.common.errors.TopicAuthorizationException;
import moldau.wire.Errors;

/// When the record at an offset was written: the time by which a reader that stands there is behind.
/// Records are read for it, one for each place, and what was read is remembered.
public final class WrittenAt {
    private record Place(TopicPartition partition, long offset) {}

    /// More places are looked up the next time.
    private static final int PLACES_MAX = 500;
    private static final Duration PATIENCE = Duration.ofMillis(1_500);

    private final Supplier<Consumer> consumers;
    private Map<Place, Long> known = new HashMap<>();
    private final Set<TopicPartition> unreadable = new HashSet<>();

    /// @param consumers gives a new one each time
    public WrittenAt(Supplier<Consumer> consumers) {
        this.consumers = consumers;
    }

    /// -1 if it is not known.
    public synchronized long of(TopicPartition partition, long offset) {
        return known.getOrDefault(new Place(partition, offset), -1L);
    }

    /// Whether the last lookup in this partition was refused, for lack of a permission or at a corrupt batch.
    synchronized boolean isUnreadable(TopicPartition partition) {
        return unreadable.contains(partition);
    }

    /// Looks up what is not known yet, and forgets all other places. A record that cannot be read stays unknown.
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
        unreadable.clear();
        // A partition has one position, so places of one partition take turns.
        while (!wanted.isEmpty()) {
            var round = new HashMap<TopicPartition, Place>();
            for (Place each : wanted) round.putIfAbsent(each.partition, each);
            wanted.removeAll(round.values());
            read(round);
            wanted.removeIf(each -> unreadable.contains(each.partition));
        }
    }

    private void read(Map<TopicPartition, Place> places) {
        long deadline = System.nanoTime() + PATIENCE.toNanos();
        try (Consumer consumer = consumers.get()) {
            consumer.assign(places.keySet());
            places.forEach((partition, place) -> consumer.seek(partition, place.offset));
            var open = new HashMap<>(places);
            while (!open.isEmpty() && System.nanoTime() < deadline) {
                for (Received each : poll(consumer, open.keySet())) {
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

    /// @param open loses the partitions that cannot be read
    private List<Received> poll(Consumer consumer, Set<TopicPartition> open) {
        try {
            return consumer.poll(Duration.ofMillis(200));
        } catch (Refused e) {
            if (e.code() == Errors.SASL_AUTHENTICATION_FAILED) throw e;
            var refused = new HashSet<>(open);
            // Other refusals name no topic. A corrupt batch is fetched several times, so the others have come by then.
            if (e.getCause() instanceof TopicAuthorizationException denied) {
                refused.removeIf(each -> !denied.unauthorizedTopics().contains(each.topic()));
            }
            consumer.pause(refused);
            open.removeAll(refused);
            unreadable.addAll(refused);
            return List.of();
        }
    }
}
