package moldau.records.key;

import java.util.HashMap;
import java.util.Map;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import java.util.function.ToDoubleFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import moldau.client.Event;
import moldau.records.key.KeyEvidence.Place;
import moldau.records.key.KeyEvidence.Sight;

/// The decision where a writer's keys go. [#decide] is the table, and does no I/O.
///
/// @param kept by their [Fingerprint], the stored keys that stay in another partition than their hash names
/// @param refusal why only the user can decide; null if keys can be placed
public record KeyPartitioning(KeyPartitioner partitioner, Basis basis, Map<Long, Integer> kept, String refusal) {
    /// A few records may have been written by hand, with another client.
    static final double SHARE_MIN = 0.9;
    /// Among all hashes and earlier partition counts, one would often explain fewer keys by chance.
    private static final int PATTERN_KEYS_MIN = 20;

    public enum Basis {
        /// The user has named the partitioner, or there is only one partition.
        GIVEN,
        /// There is no key to compare with.
        NO_KEYS,
        /// The stored keys are where the partitioner puts them.
        SHOWN,
        /// No partitioner explains the stored keys.
        NO_FIT
    }

    static KeyPartitioning given(KeyPartitioner partitioner) {
        return new KeyPartitioning(partitioner, Basis.GIVEN, Map.of(), null);
    }

    /// A key in two partitions of a compacted topic has two values for good, so nothing is assumed there. In another
    /// topic it only loses its order, and a writer is refused only if the topic shows that somebody keeps that order.
    ///
    /// @param isCompacted is asked only if it matters, because it costs a request
    static KeyPartitioning decide(KeyEvidence keys, BooleanSupplier isCompacted) {
        int count = keys.partitionCount();
        if (keys.places().isEmpty()) {
            boolean isHidden = keys.sight() == Sight.GONE || keys.sight() == Sight.CLOSED;
            return new KeyPartitioning(KeyPartitioner.JAVA, Basis.NO_KEYS, Map.of(),
                    !isHidden || !isCompacted.getAsBoolean() ? null : "the topic is compacted, and "
                            + (keys.sight() == Sight.GONE ? "its earlier keys are gone" : "you may not read its keys"));
        }
        ToDoubleFunction<KeyPartitioner> today = each -> keys.share(it -> it.fits(each, count));
        KeyPartitioner best = best(today);
        if (today.applyAsDouble(best) >= SHARE_MIN) {
            Map<Long, Integer> strays = strays(keys, best);
            boolean keepsStrays = !strays.isEmpty() && isCompacted.getAsBoolean();
            return new KeyPartitioning(best, Basis.SHOWN, keepsStrays ? strays : Map.of(), null);
        }
        if (isCompacted.getAsBoolean()) return noFit(keys, best, "no known hash explains the compacted topic's keys");
        if (keys.places().size() < PATTERN_KEYS_MIN) return noFit(keys, KeyPartitioner.JAVA, null);

        // After partitions were added, the topic's producers move their keys too.
        ToDoubleFunction<KeyPartitioner> earlier = each -> IntStream.range(1, count).mapToDouble(before ->
                keys.share(it -> it.fits(each, count) || it.fits(each, before))).max().orElse(0);
        KeyPartitioner ofGrown = best(earlier);
        if (earlier.applyAsDouble(ofGrown) >= SHARE_MIN) {
            return new KeyPartitioning(ofGrown, Basis.NO_FIT, Map.of(), null);
        }
        boolean isHarmless = keys.sight() == Sight.ALL || keepsNoOrder(keys);
        return noFit(keys, best, isHarmless ? null : "no known hash explains the topic's keys");
    }

    /// Of partitioners that explain as much, the more common one wins. Each keeps the stored keys where they are.
    private static KeyPartitioner best(ToDoubleFunction<KeyPartitioner> share) {
        return Stream.of(KeyPartitioner.values())
                .reduce((a, b) -> share.applyAsDouble(b) > share.applyAsDouble(a) ? b : a).orElseThrow();
    }

    private static KeyPartitioning noFit(KeyEvidence keys, KeyPartitioner partitioner, String refusal) {
        return new KeyPartitioning(partitioner, Basis.NO_FIT, strays(keys, partitioner), refusal);
    }

    /// Whether the topic's own producers spread a key over partitions, or use different hashes.
    static boolean keepsNoOrder(KeyEvidence keys) {
        Predicate<Place> isHashed =
                it -> !KeyPartitioner.explaining(it.key(), it.partition(), keys.partitionCount()).isEmpty();
        return keys.places().stream().map(it -> Fingerprint.of(it.key())).distinct().count() < keys.places().size()
                || keys.share(isHashed) >= SHARE_MIN;
    }

    /// The newest partition of each key that is not in the partition of its hash at all.
    private static Map<Long, Integer> strays(KeyEvidence keys, KeyPartitioner partitioner) {
        var strays = new HashMap<Long, Integer>();
        keys.places().forEach(it -> strays.putIfAbsent(Fingerprint.of(it.key()), it.partition()));
        keys.places().stream().filter(it -> it.fits(partitioner, keys.partitionCount()))
                .forEach(it -> strays.remove(Fingerprint.of(it.key())));
        return Map.copyOf(strays);
    }

    /// @throws AmbiguousKey if this is a refusal
    public int partition(byte[] key, int partitionCount) {
        if (refusal != null) throw new AmbiguousKey(refusal);
        int hashed = partitioner.partition(key, partitionCount);
        return kept.isEmpty() ? hashed : kept.getOrDefault(Fingerprint.of(key), hashed);
    }

    /// Returns the record with the partition of its key, unless it names one or the producer will choose the same.
    ///
    /// @param isCopied whether it is a tombstone that also goes to the other partitions of its key, and so cannot miss
    public Event placed(Event event, int partitionCount, boolean isCopied) {
        if (!KeyPlacement.isPlacedByKey(event)) return event;
        boolean isAsProducer = partitioner == KeyPartitioner.JAVA && (isCopied || kept.isEmpty() && refusal == null);
        if (isAsProducer) return event;
        return KeyPlacement.inPartition(event, isCopied ? partitioner.partition(event.key(), partitionCount)
                : partition(event.key(), partitionCount));
    }

    /// Returns null unless the topic has shown another partitioner than that of Kafka's producer.
    public String notice() {
        return basis == Basis.GIVEN || partitioner == KeyPartitioner.JAVA || refusal != null ? null
                : "keys are placed by the partitioner '" + partitioner + "', which the topic's keys show";
    }
}
