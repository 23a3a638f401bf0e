package moldau.status;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Set;
import java.util.function.Function;
import moldau.client.Consumer;
import moldau.client.Received;
import moldau.client.Refused;
import moldau.client.TopicPartition;
import moldau.client.common.errors.TopicAuthorizationException;
import moldau.wire.Errors;

/// Looks up the timestamps of the records at given offsets, from which a group's time lag is computed. It fetches one
/// record per offset, and caches the results. Transaction markers and aborted records are passed over.
public final class WrittenAt {

    /// The timestamp of an offset that no record follows, as when only markers and aborted records do, or retention has
    /// emptied the partition. It lies in the future, so a consumer at that offset has no time lag.
    public static final long NOT_YET = Long.MAX_VALUE;

    /// The most offsets that one call looks up. The rest wait for the next call.
    private static final int PLACES_MAX = 500;
    /// How long one call reads committed records, and then those of open transactions.
    private static final Duration PATIENCE = Duration.ofMillis(1_500);
    /// An offset whose lookup was refused has the lowest priority for this many calls.
    private static final int REFUSED_CALLS = 100;

    private record Place(TopicPartition partition, long offset) {}

    /// What is known about the first record from one offset on.
    private static final class Search {
        final TopicPartition partition;
        /// No committed record lies between the offset and this one.
        long from;
        long timeMs = -1;
        /// The time holds while the partition ends here at the latest, because a transaction ends with a marker.
        long holdsUpTo = -1;
        /// The number of the call since which it has waited. The oldest go first, so that the ever new offsets of busy
        /// groups cannot starve a stalled group.
        long waitingSince;

        Search(Place place, long call) {
            partition = place.partition;
            from = place.offset;
            waitingSince = call;
        }
    }

    private final Function<Map<String, String>, Consumer> consumers;
    private final Set<TopicPartition> unreadable = new HashSet<>();
    private Map<Place, Search> searches = Map.of();
    private long calls;

    /// @param consumers creates a new consumer with the given overrides of its settings
    public WrittenAt(Function<Map<String, String>, Consumer> consumers) {
        this.consumers = consumers;
    }

    /// Returns the cached timestamp at an offset: -1 if it is not known, and [#NOT_YET] if there is no record.
    public synchronized long of(TopicPartition partition, long offset) {
        return searches.get(new Place(partition, offset)) instanceof Search it ? it.timeMs : -1;
    }

    /// Whether the last lookup in this partition was refused, for lack of a permission or at a corrupt batch.
    public synchronized boolean isUnreadable(TopicPartition partition) {
        return unreadable.contains(partition);
    }

    /// Fetches the timestamps that are not cached yet, and evicts all offsets that are not in `places`. A record that
    /// cannot be read stays unknown.
    ///
    /// @param places offsets below their partitions' ends; those that have waited equally long are read in this order
    public synchronized void learn(
            Map<TopicPartition, ? extends NavigableSet<Long>> places, Map<TopicPartition, Long> ends) {
        calls++;
        var kept = new LinkedHashMap<Place, Search>();
        places.forEach((partition, offsets) -> offsets.forEach(offset -> kept.computeIfAbsent(
                new Place(partition, offset),
                at -> searches.get(at) instanceof Search it ? it : new Search(at, calls))));
        searches = kept;
        unreadable.retainAll(places.keySet());
        List<Search> due = kept.values().stream().filter(each -> each.holdsUpTo < ends.get(each.partition))
                .sorted(Comparator.comparingLong(each -> each.waitingSince)).toList();
        for (Search each : due) if (each.timeMs == NOT_YET) each.timeMs = -1;
        List<Search> blocked = new Pass(due.subList(0, Math.min(PLACES_MAX, due.size())), ends, true).read();
        new Pass(blocked, ends, false).read();
    }

    /// Reads with one consumer, which has one position per partition. So the searches of a partition take turns.
    private final class Pass {
        private final Map<TopicPartition, ArrayDeque<Search>> open = new HashMap<>();
        private final List<Search> blocked = new ArrayList<>();
        private final Map<TopicPartition, Long> ends;
        private final boolean isCommitted;

        Pass(List<Search> wanted, Map<TopicPartition, Long> ends, boolean isCommitted) {
            for (Search each : wanted) open.computeIfAbsent(each.partition, _ -> new ArrayDeque<>()).add(each);
            this.ends = ends;
            this.isCommitted = isCommitted;
        }

        /// Returns the searches that an open transaction has stopped.
        List<Search> read() {
            if (open.isEmpty()) return blocked;
            unreadable.removeAll(open.keySet());
            // One record is enough. A broker still returns a first batch that is larger.
            try (Consumer consumer = consumers.apply(Map.of("max.partition.fetch.bytes", "16384",
                    "fetch.max.wait.ms", "50",
                    "isolation.level", isCommitted ? "read_committed" : "read_uncommitted"))) {
                long deadline = System.nanoTime() + PATIENCE.toNanos();
                consumer.assign(Set.copyOf(open.keySet()));
                for (TopicPartition each : open.keySet()) seekNext(consumer, each);
                while (!open.isEmpty() && System.nanoTime() < deadline) step(consumer);
            }
            return blocked;
        }

        private void seekNext(Consumer consumer, TopicPartition partition) {
            if (open.get(partition).peek() instanceof Search next) {
                next.waitingSince = calls + 1;
                consumer.seek(partition, next.from);
                return;
            }
            open.remove(partition);
            // A paused partition keeps what was fetched, and seeking drops that.
            consumer.pause(List.of(partition));
            consumer.seek(partition, 0);
        }

        private void step(Consumer consumer) {
            var found = new HashSet<TopicPartition>();
            for (Received each : poll(consumer)) {
                var partition = new TopicPartition(each.topic(), each.partition());
                // Use the first record that arrives, because compaction may have removed the one at the exact offset.
                if (!open.containsKey(partition) || !found.add(partition)) continue;
                finish(partition, each.timestampMs(), isCommitted ? Long.MAX_VALUE : ends.get(partition));
                seekNext(consumer, partition);
            }
            if (found.isEmpty()) for (TopicPartition each : List.copyOf(open.keySet())) noteEnd(consumer, each);
        }

        private void noteEnd(Consumer consumer, TopicPartition partition) {
            // Once the lag is known, asking for the position does not block.
            long lag = consumer.lag(partition);
            if (lag < 0) return;
            long position = consumer.position(partition);
            if (isCommitted) open.get(partition).getFirst().from = position;
            if (position >= ends.get(partition)) finish(partition, NOT_YET, ends.get(partition));
            else if (lag == 0 && isCommitted) blocked.add(open.get(partition).remove());
            else return;
            seekNext(consumer, partition);
        }

        private void finish(TopicPartition partition, long timeMs, long holdsUpTo) {
            Search search = open.get(partition).remove();
            search.timeMs = timeMs;
            search.holdsUpTo = holdsUpTo;
        }

        /// Polls once, and gives up the partitions that cannot be read.
        private List<Received> poll(Consumer consumer) {
            try {
                return consumer.poll(Duration.ofMillis(50));
            } catch (Refused e) {
                if (e.code() == Errors.SASL_AUTHENTICATION_FAILED) throw e;
                var refused = new HashSet<>(open.keySet());
                // Only an authorization error names its topics. Any other is blamed on all pending partitions: a
                // corrupt batch is fetched several times, so the healthy ones have finished by then.
                if (e.getCause() instanceof TopicAuthorizationException denied) {
                    refused.removeIf(each -> !denied.unauthorizedTopics().contains(each.topic()));
                }
                consumer.pause(refused);
                for (TopicPartition each : refused) open.remove(each).getFirst().waitingSince = calls + REFUSED_CALLS;
                unreadable.addAll(refused);
                return List.of();
            }
        }
    }
}
