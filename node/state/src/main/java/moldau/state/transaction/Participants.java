package moldau.state.transaction;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.TreeMap;
import java.util.TreeSet;
import moldau.wire.record.TransactionLogValue.TopicPartitions;

/// The partitions that take part in a transaction, as a record lists them: by topic, each once.
final class Participants {
    private Participants() {}

    static boolean has(List<TopicPartitions> all, String topic, int partition) {
        if (all == null) return false;
        for (TopicPartitions each : all) {
            if (each.topic().equals(topic) && each.partitionIds().contains(partition)) return true;
        }
        return false;
    }

    static boolean hasAll(List<TopicPartitions> all, Collection<TopicPartitions> wanted) {
        for (TopicPartitions each : wanted) {
            for (int partition : each.partitionIds()) if (!has(all, each.topic(), partition)) return false;
        }
        return true;
    }

    /// Returns the union of both, sorted by topic and partition.
    static List<TopicPartitions> and(List<TopicPartitions> some, Collection<TopicPartitions> more) {
        var byTopic = new TreeMap<String, TreeSet<Integer>>();
        if (some != null) some.forEach(each -> add(each, byTopic));
        more.forEach(each -> add(each, byTopic));
        var all = new ArrayList<TopicPartitions>(byTopic.size());
        byTopic.forEach((topic, partitions) -> all.add(new TopicPartitions(topic, List.copyOf(partitions))));
        return List.copyOf(all);
    }

    private static void add(TopicPartitions each, TreeMap<String, TreeSet<Integer>> into) {
        into.computeIfAbsent(each.topic(), _ -> new TreeSet<>()).addAll(each.partitionIds());
    }
}
