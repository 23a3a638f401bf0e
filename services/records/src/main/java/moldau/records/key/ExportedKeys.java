package moldau.records.key;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.SequencedMap;
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;
import moldau.client.Event;
import moldau.records.key.KeyEvidence.Place;
import moldau.records.key.KeyEvidence.Sight;

/// Finds the hash of an exported topic from the partitions that its rows name, for a target that has no keys yet.
public final class ExportedKeys {
    /// An export does not name its topic's empty partitions. It may have had this many times as many as the rows show.
    private static final int EMPTY_FACTOR_MAX = 4;
    /// A row may have any number in the place of its partition, and each count that is tried takes time.
    private static final int COUNTS_MAX = 1_000;

    private record Sighting(long key, int partition) {}

    /// The last places, the oldest first.
    private final SequencedMap<Sighting, Place> places = new LinkedHashMap<>();
    private boolean hasValues;
    private int partitionMax;

    /// Tombstones count only if there is nothing else, and empty keys never, as among [StoredKeys].
    public void see(Event event, int partition) {
        if (event.key().length == 0 || hasValues && event.value() == null) return;
        if (!hasValues && event.value() != null) places.clear();
        hasValues = event.value() != null;
        partitionMax = Math.max(partitionMax, partition);
        places.putLast(new Sighting(Fingerprint.of(event.key()), partition), new Place(event.key(), partition));
        if (places.size() > KeyEvidence.KEYS) places.pollFirstEntry();
    }

    public boolean isEmpty() {
        return places.isEmpty();
    }

    /// Prefers a hash that keeps the keys in their partitions to one that explains them with another count.
    ///
    /// @throws AmbiguousKey if none explains them, as after a partitioner of the producers' own or a change of the keys
    public KeyPartitioner partitioner(int partitionCount, BooleanSupplier isCompacted) {
        var keys = new KeyEvidence(Sight.NEWEST, partitionCount, List.copyOf(places.sequencedValues()).reversed());
        for (KeyPartitioner each : KeyPartitioner.values()) {
            if (explains(keys, each, partitionCount)) return each;
        }
        for (KeyPartitioner each : KeyPartitioner.values()) {
            if (possibleCounts().anyMatch(count -> explains(keys, each, count))) return each;
        }
        if (KeyPartitioning.keepsNoOrder(keys) && !isCompacted.getAsBoolean()) return KeyPartitioner.JAVA;
        throw new AmbiguousKey("the topic has no keys, and no known hash explains the partitions of the exported ones,"
                + " which may have been changed or decoded");
    }

    private IntStream possibleCounts() {
        int least = partitionMax + 1;
        return IntStream.iterate(least, count -> count / EMPTY_FACTOR_MAX < least, count -> count + 1)
                .limit(COUNTS_MAX);
    }

    private static boolean explains(KeyEvidence keys, KeyPartitioner partitioner, int count) {
        return keys.share(it -> it.fits(partitioner, count)) >= KeyPartitioning.SHARE_MIN;
    }
}
