package moldau.replay;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import moldau.client.Received;
import moldau.client.Refused;
import moldau.client.TopicPartition;
import moldau.client.engine.admin.AdminOffsets;
import moldau.client.engine.admin.ClusterAdmin;
import moldau.wire.Errors;

/// Finds the records that dead letters name. Apache Kafka's brokers never copy a record's headers into its dead letter,
/// and copy its key and value only on request.
final class OriginalRecords {
    /// The size of the read-ahead cache. Dead letters mostly come in the order of their original records.
    static final int CACHE_BYTES = 1 << 20;
    /// The clock of a record's producer may be ahead of the broker's by so much.
    private static final long CLOCK_SKEW_MS = 1_000;

    private record Place(TopicPartition partition, long offset) {}

    private record Bounds(long start, long end) {}

    private final ClusterAdmin admin;
    private final RangeReader reader;
    private final Map<TopicPartition, Bounds> bounds = new HashMap<>();
    private final LinkedHashMap<Place, Received> cache = new LinkedHashMap<>();
    private long cachedBytes;

    OriginalRecords(ClusterAdmin admin, RangeReader reader) {
        this.admin = admin;
        this.reader = reader;
    }

    /// Returns the original record of a dead letter, or null if it is gone or the caller may not read it.
    ///
    /// @param letter its origin partition must exist
    Received find(Received stored, DeadLetter letter) {
        Received found = at(letter);
        return found != null && belongTogether(stored, found) ? found : null;
    }

    /// Whether the original is still there, committed or not. This asks for less likeness than [#find], because Spring
    /// serializes a dead letter's key and value anew.
    boolean isInLog(Received stored, DeadLetter letter) {
        Received found = at(letter);
        return found != null && (found.timestampMs() == letter.timestampMs() || belongTogether(stored, found)
                || letter.timestampMs() < 0 && Arrays.equals(found.key(), stored.key()));
    }

    private Received at(DeadLetter letter) {
        try {
            return read(new Place(letter.origin(), letter.offset()));
        } catch (Refused refused) {
            if (refused.code() != Errors.TOPIC_AUTHORIZATION_FAILED) throw refused;
            bounds.put(letter.origin(), new Bounds(0, 0));
            return null;
        }
    }

    /// Whether a record is plausibly the dead letter's original. A recreated topic has other records at the same
    /// offsets.
    private static boolean belongTogether(Received letter, Received original) {
        return letter.key() == null && letter.value() == null
                ? original.timestampMs() <= letter.timestampMs() + CLOCK_SKEW_MS
                : Arrays.equals(letter.key(), original.key()) && Arrays.equals(letter.value(), original.value());
    }

    private Received read(Place place) {
        if (cache.containsKey(place)) return cache.get(place);
        Bounds known = bounds.computeIfAbsent(place.partition,
                each -> new Bounds(offset(each, AdminOffsets.EARLIEST), offset(each, AdminOffsets.LATEST)));
        if (place.offset < known.start) return null;
        var first = new ArrayList<Received>(1);
        reader.read(place.partition, place.offset, known.end, () -> !first.isEmpty(), record -> {
            if (first.isEmpty()) first.add(record);
            else keep(new Place(place.partition, record.offset()), record);
        });
        return first.isEmpty() || first.getFirst().offset() != place.offset ? null : first.getFirst();
    }

    private long offset(TopicPartition partition, long which) {
        return admin.offsets().at(List.of(partition), which).get(partition);
    }

    private void keep(Place place, Received record) {
        if (cache.put(place, record) == null) cachedBytes += ReplayRecord.heapBytes(record);
        while (cachedBytes > CACHE_BYTES) cachedBytes -= ReplayRecord.heapBytes(cache.pollFirstEntry().getValue());
    }
}
