package moldau.replay;

import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import moldau.client.Received;
import moldau.client.TopicPartition;
import moldau.records.key.KeyPartitioner;

/// Which records of a topic to send, and how.
///
/// @param from the first offset to read in each partition
/// @param before the offset at which to stop; a partition without one is read to its end
/// @param condition null to take all records
/// @param group takes only the dead letters of this group; null to take all
/// @param target null to send each record to the topic that it came from
/// @param partitioner places all keys; null to keep partitions, or to follow the target's producers
/// @param journal the topic that remembers what was sent
public record ReplayRequest(String topic, Map<TopicPartition, Long> from, Map<TopicPartition, Long> before,
        Predicate<Received> condition, String group, String target, Set<Option> options, KeyPartitioner partitioner,
        String journal) {
    public static final String DEFAULT_JOURNAL = "_replays";

    public enum Option {
        /// The user has named offsets or times, and not just a topic.
        RANGE,
        /// Also sends what earlier replays have sent.
        AGAIN,
        /// Chooses partitions by the hash of the key, wherever the records were before.
        BY_KEY,
        /// Keeps partition numbers in a topic with as many partitions, wherever its own keys are.
        KEEP_PARTITIONS,
        /// Also sends what replaces a newer value, or brings back a deleted key, in a compacted topic.
        OVERWRITE,
        /// Also sends dead letters that would have to be compared with an original that cannot be read.
        UNCHECKED,
        /// Keeps timestamps. Otherwise records get the current time, so that they do not expire at once.
        KEEP_TIME
    }

    boolean has(Option option) {
        return options.contains(option);
    }

    boolean isOfOneRecord() {
        if (!has(Option.RANGE) || from.size() != 1) return false;
        var only = from.entrySet().iterator().next();
        return before.getOrDefault(only.getKey(), -1L) == only.getValue() + 1;
    }
}
