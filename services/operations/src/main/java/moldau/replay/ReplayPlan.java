package moldau.replay;

import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.SortedMap;
import moldau.client.TopicPartition;

/// What a replay would do. The command and the console show it before anything is sent.
///
/// @param before where the reading has ended in each partition
/// @param counts how many records go to each partition
/// @param samples the first few of them
/// @param notes sentences about the effects, and about records that need no sending
/// @param warnings sentences about what the replay could not find out, or cannot rely on
/// @param problems sentences about chosen records that cannot be sent
public record ReplayPlan(Map<TopicPartition, Long> before, SortedMap<TopicPartition, Long> counts, List<Sample> samples,
        long sentBefore, List<String> notes, List<String> warnings, List<String> problems) {
    /// @param key the start of the key as text, or null; so is `value`
    public record Sample(int partition, long offset, TopicPartition target, String key, String value) {}

    public long count() {
        return counts.values().stream().mapToLong(Long::longValue).sum();
    }

    /// Returns a number of records in words.
    public static String records(long count) {
        return String.format(Locale.ROOT, count == 1 ? "%,d record" : "%,d records", count);
    }
}
