package moldau.trials.simulation;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import moldau.client.TopicPartition;

/// What each partition says, by everybody who ever saw it: an offset that was acknowledged or read
/// names one record for ever (I2), whoever leads and whatever crashed.
///
/// Readers may skip an offset only if a fault has destroyed it, and if it never names a record, before or afterwards.
final class Canon {
    private final Verdict verdict;
    /// Record numbers by offset.
    private final Map<TopicPartition, Map<Long, Long>> partitions = new TreeMap<>();
    private final Map<TopicPartition, List<Range>> destroyed = new TreeMap<>();
    private final Map<TopicPartition, Set<Long>> skipped = new TreeMap<>();

    private record Range(long from, long to) {}

    Canon(Verdict verdict) {
        this.verdict = verdict;
    }

    /// A fault has removed the offsets `[from, to)` from the files of a replica.
    void destroyed(TopicPartition partition, long from, long to) {
        destroyed.computeIfAbsent(partition, _ -> new ArrayList<>()).add(new Range(from, to));
    }

    /// Whether a reader that was at `from` may go on at `to`; counts as done if so.
    boolean maySkip(TopicPartition partition, long from, long to) {
        for (long offset = from; offset < to; offset++) {
            if (!isDestroyedUnseen(partition, offset)) return false;
            skipped.computeIfAbsent(partition, _ -> new HashSet<>()).add(offset);
        }
        return from <= to;
    }

    private boolean isDestroyedUnseen(TopicPartition partition, long offset) {
        return destroyed.getOrDefault(partition, List.of()).stream().anyMatch(it -> offset >= it.from && offset < it.to)
                && !partitions.getOrDefault(partition, Map.of()).containsKey(offset);
    }

    /// There is a record at `offset`, so no reader may have skipped it (I28).
    void exists(TopicPartition partition, long offset, String by) {
        if (!skipped.getOrDefault(partition, Set.of()).contains(offset)) return;
        verdict.broken("I28", "a reader skipped " + partition + " offset " + offset + ", and " + by + " saw it");
    }

    /// Somebody saw `record` at `offset`.
    void seen(TopicPartition partition, long offset, long record, String by) {
        exists(partition, offset, by);
        Long before = partitions.computeIfAbsent(partition, _ -> new HashMap<>()).put(offset, record);
        if (before == null || before == record) return;
        verdict.broken("I2", partition + " offset " + offset + " was record " + before + ", and " + by
                + " saw record " + record);
    }
}
