package moldau.trials.simulation;

import java.util.HashMap;
import java.util.Map;
import java.util.TreeMap;
import moldau.client.TopicPartition;

/// What each partition says, by everybody who ever saw it: an offset that was acknowledged or read
/// names one record for ever (I2), whoever leads and whatever crashed.
final class Canon {
    private final Verdict verdict;
    /// Record numbers by offset.
    private final Map<TopicPartition, Map<Long, Long>> partitions = new TreeMap<>();

    Canon(Verdict verdict) {
        this.verdict = verdict;
    }

    /// Somebody saw `record` at `offset`.
    void seen(TopicPartition partition, long offset, long record, String by) {
        Long before = partitions.computeIfAbsent(partition, _ -> new HashMap<>()).put(offset, record);
        if (before == null || before == record) return;
        verdict.broken("I2", partition + " offset " + offset + " was record " + before + ", and " + by
                + " saw record " + record);
    }
}
