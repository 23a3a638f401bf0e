package moldau.client.engine.group;

import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import moldau.client.TopicPartition;

/// An assignment under construction. It is balanced when no member has two partitions more than another member that
/// could take one of them.
final class BalancedAssignment {
    private final List<Assignor.Member> members;
    private final Map<TopicPartition, String> free = new TreeMap<>();
    private final Map<String, Set<String>> topics = new HashMap<>();
    private final Map<String, LinkedHashSet<TopicPartition>> held = new HashMap<>();
    /// The previous owner of each partition that [#keep] has retained.
    private final Map<TopicPartition, String> owners = new HashMap<>();
    /// The racks of the partitions' replicas, which are empty if racks cannot affect the assignment.
    private final ReplicaRacks racks;

    /// @param members in the order that breaks ties
    BalancedAssignment(List<Assignor.Member> members, Map<String, Integer> counts, ReplicaRacks racks) {
        this.members = members;
        for (Assignor.Member each : members) {
            topics.put(each.memberId(), Set.copyOf(each.topics()));
            held.put(each.memberId(), new LinkedHashSet<>());
        }
        counts.forEach((topic, count) -> {
            for (int i = 0; i < count; i++) free.put(new TopicPartition(topic, i), topic);
        });
        this.racks = racks.matter(free.keySet(), members) ? racks : new ReplicaRacks(Map.of());
    }

    Set<TopicPartition> of(Assignor.Member member) {
        return held.get(member.memberId());
    }

    /// Leaves a partition with its previous owner, if it still exists and the member still subscribes to its topic.
    void keep(TopicPartition partition, String member) {
        boolean isWanted = free.containsKey(partition) && mayHave(member, partition);
        if (!isWanted) return;
        free.remove(partition);
        held.get(member).add(partition);
        owners.put(partition, member);
    }

    private boolean mayHave(String member, TopicPartition partition) {
        return topics.get(member).contains(partition.topic());
    }

    /// Gives each unassigned partition to the subscriber with the fewest partitions.
    void fill() {
        for (TopicPartition each : free.keySet()) {
            String taker = poorest(each);
            if (taker != null) held.get(taker).add(each);
        }
        free.clear();
    }

    /// Returns the subscriber with the fewest partitions, or null if the topic has none. A tie goes to the first member
    /// in a replica's rack.
    private String poorest(TopicPartition partition) {
        String poorest = null;
        boolean isNear = false;
        for (Assignor.Member each : members) {
            String id = each.memberId();
            if (!mayHave(id, partition)) continue;
            int more = poorest == null ? -1 : held.get(id).size() - held.get(poorest).size();
            if (more > 0 || more == 0 && (isNear || !racks.isNear(partition, each))) continue;
            poorest = id;
            isNear = racks.isNear(partition, each);
        }
        return poorest;
    }

    /// Moves partitions to members that have fewer. This terminates, because each move lowers the sum of the squared
    /// partition counts.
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

    /// Moves partitions to members in their replicas' racks, without worsening the balance. This terminates, because
    /// each move keeps the sum of the squared counts and leaves fewer cross-rack partitions.
    void bringNear() {
        if (racks.byPartition().isEmpty()) return;
        // Partitions that change their owner anyway are tried first, because moving them revokes nothing more.
        while (bringNear(false) || bringNear(true)) even();
    }

    private boolean bringNear(boolean takesAway) {
        boolean moved = false;
        for (Assignor.Member from : members) {
            // A failed search is expensive, so it is not repeated for partitions with the same topic and racks.
            var hopeless = new HashSet<List<Object>>();
            for (TopicPartition each : List.copyOf(of(from))) {
                if (racks.isNear(each, from) || !takesAway && isKept(each, from)) continue;
                List<Object> kind = List.of(each.topic(), racks.of(each));
                if (hopeless.contains(kind)) continue;
                if (handOver(each, from, takesAway)) moved = true;
                else hopeless.add(kind);
            }
        }
        return moved;
    }

    private boolean isKept(TopicPartition partition, Assignor.Member member) {
        return member.memberId().equals(owners.get(partition));
    }

    /// Gives a partition to a member in a replica's rack that has one partition fewer, or that can swap one for it.
    private boolean handOver(TopicPartition partition, Assignor.Member from, boolean takesAway) {
        for (Assignor.Member to : members) {
            if (!racks.isNear(partition, to) || !mayHave(to.memberId(), partition)) continue;
            if (of(to).size() + 1 != of(from).size()) {
                TopicPartition back = inReturn(to, from, takesAway);
                if (back == null) continue;
                of(to).remove(back);
                of(from).add(back);
            }
            of(from).remove(partition);
            of(to).add(partition);
            return true;
        }
        return false;
    }

    /// Chooses a partition to swap back whose rack locality gets no worse, and preferably better. It returns null if
    /// there is none.
    private TopicPartition inReturn(Assignor.Member giver, Assignor.Member taker, boolean takesAway) {
        TopicPartition found = null;
        int best = -1;
        for (TopicPartition each : of(giver)) {
            if (!mayHave(taker.memberId(), each) || !takesAway && isKept(each, giver)) continue;
            int gain = Boolean.compare(racks.isNear(each, taker), racks.isNear(each, giver));
            int worth = 2 * gain + (isKept(each, giver) ? 0 : 1);
            if (gain < 0 || worth <= best) continue;
            found = each;
            best = worth;
        }
        return found;
    }
}
