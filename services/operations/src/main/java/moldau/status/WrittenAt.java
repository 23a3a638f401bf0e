package moldau.status;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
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

    /// The time of a place that no record follows, as when only a transaction marker does, or retention has emptied the
    /// partition. It lies in the future, so a reader that stands there is not behind.
    static final long NOT_YET = Long.MAX_VALUE;

    /// More places are looked up the next time.
    private static final int PLACES_MAX = 500;
    /// A round of lookups takes no longer than this, and none begins later.
    private static final Duration PATIENCE = Duration.ofMillis(1_500);
    /// For so many calls, a place that was refused gets only the lookups that the others leave.
    private static final int REFUSED_CALLS = 100;

    private final Supplier<Consumer> consumers;
    private final Map<Place, Long> known = new HashMap<>();
    /// The places that no record follows, with the ends of their partitions up to which that is so.
    private final Map<Place, Long> emptyUntil = new HashMap<>();
    /// The call at which each place that is not known has begun to wait. Busy groups have new places each time, which
    /// must not take the turn of a group that stands still.
    private final Map<Place, Long> waitingSince = new HashMap<>();
    private final Set<TopicPartition> unreadable = new HashSet<>();
    private long calls;

    /// @param consumers gives a new one each time
    public WrittenAt(Supplier<Consumer> consumers) {
        this.consumers = consumers;
    }

    /// -1 if it is not known, and [#NOT_YET] if there is no record.
    public synchronized long of(TopicPartition partition, long offset) {
        var place = new Place(partition, offset);
        return emptyUntil.containsKey(place) ? NOT_YET : known.getOrDefault(place, -1L);
    }

    /// Whether the last lookup in this partition was refused, for lack of a permission or at a corrupt batch.
    synchronized boolean isUnreadable(TopicPartition partition) {
        return unreadable.contains(partition);
    }

    /// Looks up what is not known yet, and forgets all other places. A record that cannot be read stays unknown.
    ///
    /// @param places offsets before their partitions' ends; of those that have waited equally long, the first go first
    public synchronized void learn(
            Map<TopicPartition, ? extends NavigableSet<Long>> places, Map<TopicPartition, Long> ends) {
        calls++;
        var all = new LinkedHashSet<Place>();
        places.forEach((partition, offsets) -> offsets.forEach(offset -> all.add(new Place(partition, offset))));
        known.keySet().retainAll(all);
        emptyUntil.entrySet().removeIf(each ->
                !all.contains(each.getKey()) || ends.get(each.getKey().partition) > each.getValue());
        unreadable.retainAll(places.keySet());

        all.removeIf(each -> known.containsKey(each) || emptyUntil.containsKey(each));
        waitingSince.keySet().retainAll(all);
        for (Place each : all) waitingSince.putIfAbsent(each, calls);
        var wanted = new ArrayList<>(
                all.stream().sorted(Comparator.comparing(waitingSince::get)).limit(PLACES_MAX).toList());

        // A partition has one position, so places of one partition take turns.
        long deadline = System.nanoTime() + PATIENCE.toNanos();
        while (!wanted.isEmpty()) {
            var round = new HashMap<TopicPartition, Place>();
            for (Place each : wanted) round.putIfAbsent(each.partition, each);
            unreadable.removeAll(round.keySet());
            read(round, ends);
            round.forEach((partition, place) ->
                    waitingSince.put(place, calls + (unreadable.contains(partition) ? REFUSED_CALLS : 1)));
            if (System.nanoTime() > deadline) return;
            wanted.removeIf(each -> each.equals(round.get(each.partition)) || unreadable.contains(each.partition));
        }
    }

    private void read(Map<TopicPartition, Place> places, Map<TopicPartition, Long> ends) {
        long deadline = System.nanoTime() + PATIENCE.toNanos();
        try (Consumer consumer = consumers.get()) {
            consumer.assign(places.keySet());
            places.forEach((partition, place) -> consumer.seek(partition, place.offset));
            var open = new HashMap<>(places);
            while (!open.isEmpty() && System.nanoTime() < deadline) {
                List<Received> records = poll(consumer, open.keySet());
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
                if (records.isEmpty()) noteEmpty(consumer, open, ends);
            }
        }
    }

    /// @param open loses the partitions whose end was reached without a record
    private void noteEmpty(Consumer consumer, Map<TopicPartition, Place> open, Map<TopicPartition, Long> ends) {
        for (TopicPartition each : List.copyOf(open.keySet())) {
            // Once the lag is known, asking for the position does not block.
            if (consumer.lag(each) < 0 || consumer.position(each) < ends.get(each)) continue;
            emptyUntil.put(open.remove(each), ends.get(each));
            consumer.pause(List.of(each));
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
