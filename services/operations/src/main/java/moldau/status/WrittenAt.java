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

/// Looks up the timestamps of the records at given offsets, from which a group's time lag is computed. It fetches one
/// record per offset, and caches the results.
public final class WrittenAt {
    private record Place(TopicPartition partition, long offset) {}

    /// The timestamp of an offset that no record follows, as when only a transaction marker does, or retention has
    /// emptied the partition. It lies in the future, so a consumer at that offset has no time lag.
    static final long NOT_YET = Long.MAX_VALUE;

    /// The most offsets that one call looks up. The rest wait for the next call.
    private static final int PLACES_MAX = 500;
    /// The timeout of one round of lookups. A call also starts no new round after this time.
    private static final Duration PATIENCE = Duration.ofMillis(1_500);
    /// An offset whose lookup was refused has the lowest priority for this many calls.
    private static final int REFUSED_CALLS = 100;

    private final Supplier<Consumer> consumers;
    private final Map<Place, Long> known = new HashMap<>();
    /// The offsets that no record follows, each with the end offset up to which that was checked.
    private final Map<Place, Long> emptyUntil = new HashMap<>();
    /// For each unresolved offset, the number of the call since which it has waited. The oldest go first, so that the
    /// ever new offsets of busy groups cannot starve a stalled group.
    private final Map<Place, Long> waitingSince = new HashMap<>();
    private final Set<TopicPartition> unreadable = new HashSet<>();
    private long calls;

    /// @param consumers creates a new consumer on each call
    public WrittenAt(Supplier<Consumer> consumers) {
        this.consumers = consumers;
    }

    /// Returns the cached timestamp at an offset: -1 if it is not known, and [#NOT_YET] if there is no record.
    public synchronized long of(TopicPartition partition, long offset) {
        var place = new Place(partition, offset);
        return emptyUntil.containsKey(place) ? NOT_YET : known.getOrDefault(place, -1L);
    }

    /// Whether the last lookup in this partition was refused, for lack of a permission or at a corrupt batch.
    synchronized boolean isUnreadable(TopicPartition partition) {
        return unreadable.contains(partition);
    }

    /// Fetches the timestamps that are not cached yet, and evicts all offsets that are not in `places`. A record that
    /// cannot be read stays unknown.
    ///
    /// @param places offsets below their partitions' ends; those that have waited equally long are read in this order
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

        // A consumer has one position per partition, so each round reads at most one offset of each.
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
                    // Use the first record that arrives, because compaction may have removed the one at the exact
                    // offset.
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

    /// Records the partitions whose end was reached without a record, and removes them from `open`.
    private void noteEmpty(Consumer consumer, Map<TopicPartition, Place> open, Map<TopicPartition, Long> ends) {
        for (TopicPartition each : List.copyOf(open.keySet())) {
            // Once the lag is known, asking for the position does not block.
            if (consumer.lag(each) < 0 || consumer.position(each) < ends.get(each)) continue;
            emptyUntil.put(open.remove(each), ends.get(each));
            consumer.pause(List.of(each));
        }
    }

    /// Polls once, and removes the partitions that cannot be read from `open`.
    private List<Received> poll(Consumer consumer, Set<TopicPartition> open) {
        try {
            return consumer.poll(Duration.ofMillis(200));
        } catch (Refused e) {
            if (e.code() == Errors.SASL_AUTHENTICATION_FAILED) throw e;
            var refused = new HashSet<>(open);
            // Only an authorization error names its topics. Any other is blamed on all pending partitions: a corrupt
            // batch is fetched several times, so the healthy ones have finished by then.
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
