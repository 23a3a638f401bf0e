package moldau.client.engine.group;

import java.util.Collection;
import java.util.Collections;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import moldau.client.TopicPartition;

/// The racks of each partition's replicas, for rack-aware assignment (KIP-881).
record ReplicaRacks(Map<TopicPartition, Set<String>> byPartition) {
    Set<String> of(TopicPartition partition) {
        return byPartition.getOrDefault(partition, Set.of());
    }

    boolean isNear(TopicPartition partition, Assignor.Member member) {
        return member.rack() != null && of(partition).contains(member.rack());
    }

    /// Returns whether racks can affect the assignment: the partitions differ in their racks, and a member is in one of
    /// those racks.
    boolean matter(Collection<TopicPartition> partitions, Collection<Assignor.Member> members) {
        var ofMembers = new HashSet<String>();
        for (Assignor.Member each : members) if (each.rack() != null) ofMembers.add(each.rack());
        if (ofMembers.isEmpty()) return false;
        var kinds = new HashSet<Set<String>>();
        for (TopicPartition each : partitions) kinds.add(of(each));
        return kinds.size() > 1 && kinds.stream().anyMatch(racks -> !Collections.disjoint(racks, ofMembers));
    }
}
