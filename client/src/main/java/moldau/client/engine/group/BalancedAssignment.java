package moldau.client.engine.group;

import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import moldau.client.Assignor;
import moldau.client.TopicPartition;

/// Partitions in the hands of members, brought to where no member has two more than another who could take one.
final class BalancedAssignment {
    private final List<Assignor.Member> members;
    private final Map<TopicPartition, String> free = new TreeMap<>();
    private final Map<String, Set<String>> topics = new HashMap<>();
    private final Map<String, LinkedHashSet<TopicPartition>> held = new HashMap<>();

    /// @param members in the order in which they come first
    BalancedAssignment(List<Assignor.Member> members, Map<String, Integer> counts) {
        this.members = members;
        for (Assignor.Member each : members) {
            topics.put(each.memberId(), Set.copyOf(each.topics()));
            held.put(each.memberId(), new LinkedHashSet<>());
        }
        counts.forEach((topic, count) -> {
            for (int i = 0; i < count; i++) free.put(new TopicPartition(topic, i), topic);
        });
    }

    Set<TopicPartition> of(Assignor.Member member) {
        return held.get(member.memberId());
    }

    /// Leaves a partition where it is, if it still exists and is still wanted there.
    void keep(TopicPartition partition, String member) {
        boolean isWanted = free.containsKey(partition) && mayHave(member, partition);
        if (!isWanted) return;
        free.remove(partition);
        held.get(member).add(partition);
    }

    private boolean mayHave(String member, TopicPartition partition) {
        return topics.get(member).contains(partition.topic());
    }

    /// Gives each partition that nobody has to whoever has the fewest.
    void fill() {
        for (TopicPartition each : free.keySet()) {
            String taker = poorest(each);
            if (taker != null) held.get(taker).add(each);
        }
        free.clear();
    }

    /// @return null if nobody wants it
    private String poorest(TopicPartition partition) {
        String poorest = null;
        for (Assignor.Member each : members) {
            String id = each.memberId();
            if (!mayHave(id, partition)) continue;
            if (poorest == null || held.get(id).size() < held.get(poorest).size()) poorest = id;
        }
        return poorest;
    }

    /// Moves partitions from those who have more. Each move makes the sum of squares smaller, so it ends.
    void even() {
        boolean moved = true;
        while (moved) {
            moved = false;
            for (Assignor.Member each : members) moved |= lighten(each.memberId());
        }
    }

    private boolean lighten(String rich) {
        boolean moved = false;
        for (TopicPartition each : List.copyOf(held.get(rich)).reversed()) {
            String poorest = poorest(each);
            if (held.get(poorest).size() + 1 >= held.get(rich).size()) continue;
            held.get(rich).remove(each);
            held.get(poorest).add(each);
            moved = true;
        }
        return moved;
    }
}
