package moldau.records.key;

import java.util.List;
import java.util.function.Predicate;

/// What a writer can see of a topic's keys.
///
/// @param places where keys were last written, the newest first; a key may have several
record KeyEvidence(Sight sight, int partitionCount, List<Place> places) {
    /// How many of the newest keys count. Older ones may have been written before partitions were added.
    static final int KEYS = 48;

    enum Sight {
        /// The topic has never had a key.
        NONE,
        /// It may have had keys, but they have expired or lie too far back.
        GONE,
        /// It has had records, and the writer may not read it.
        CLOSED,
        /// The places are those of its newest keys.
        NEWEST,
        /// The places are those of all keys that it has.
        ALL
    }

    record Place(byte[] key, int partition) {
        boolean fits(KeyPartitioner partitioner, int partitionCount) {
            return partitioner.partition(key, partitionCount) == partition;
        }
    }

    KeyEvidence {
        assert places.isEmpty() || sight == Sight.NEWEST || sight == Sight.ALL : sight;
    }

    /// The part of the newest keys for which this holds, from 0 to 1.
    double share(Predicate<Place> isExplained) {
        return places.stream().limit(KEYS).filter(isExplained).count() / (double) Math.min(KEYS, places.size());
    }
}
