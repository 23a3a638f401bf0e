package moldau.status;

import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import moldau.client.TopicPartition;
import moldau.client.engine.admin.ClusterAdmin;
import moldau.status.OffsetPlan.Target;

/// The partitions that a reset of offsets applies to. `moldau group reset` and the console both choose them here.
///
/// @param topics empty for those in which the group has offsets
/// @param numbers of the partitions in one topic; empty for all
public record ResetScope(List<String> topics, List<Integer> numbers) {
    /// Blocks. The result is empty if no topic is named and the group has no offsets.
    ///
    /// @param committed the partitions in which the group has offsets
    /// @throws IllegalArgumentException if the choice is ambiguous, or names what cannot be reset
    public Set<TopicPartition> partitions(ClusterAdmin admin, Set<TopicPartition> committed, Target target) {
        if (topics.isEmpty() && (numbers.isEmpty() || committed.isEmpty())) return committed;
        var chosen = new TreeSet<TopicPartition>();
        if (numbers.isEmpty()) chosen.addAll(admin.topics().allPartitions(topics));
        else chosen.addAll(numbered(admin, onlyTopic(committed)));
        return target instanceof Target.Shift ? withOffsets(chosen, committed) : chosen;
    }

    private String onlyTopic(Set<TopicPartition> committed) {
        var names = new TreeSet<>(topics.isEmpty() ? committed.stream().map(TopicPartition::topic).toList() : topics);
        if (names.size() == 1) return names.first();
        throw new IllegalArgumentException("name the partition's topic, which is one of " + String.join(", ", names));
    }

    private List<TopicPartition> numbered(ClusterAdmin admin, String topic) {
        int count = admin.topics().partitions(topic).size();
        for (int each : numbers) {
            if (each >= 0 && each < count) continue;
            throw new IllegalArgumentException(topic + " has no partition " + each + ": its last is " + (count - 1));
        }
        return numbers.stream().map(each -> new TopicPartition(topic, each)).toList();
    }

    /// Without a committed offset, a shift would count from the end, and so skip the partition's whole backlog.
    private Set<TopicPartition> withOffsets(Set<TopicPartition> chosen, Set<TopicPartition> committed) {
        var without = new TreeSet<>(chosen);
        without.removeAll(committed);
        chosen.removeAll(without);
        if (without.isEmpty() || numbers.isEmpty() && !chosen.isEmpty()) return chosen;
        throw new IllegalArgumentException("the group has no offset in " + without.first() + " that could be shifted");
    }
}
