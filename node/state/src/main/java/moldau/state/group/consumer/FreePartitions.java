package moldau.state.group.consumer;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import moldau.state.group.common.Topics;
import moldau.wire.Uuid;

/// The partitions that a member may be given now, because no other member can be reading them.
///
/// A classic member reads and commits by topic name. While it has a partition of a deleted topic, it may therefore be
/// reading that partition of whichever topic has the name now.
final class FreePartitions {
    private final ConsumerGroup group;
    private final Topics topics;
    private final String memberId;
    /// The deleted topics of which members have partitions, by name. It is null until it is needed.
    private Map<String, List<Uuid>> deleted;

    FreePartitions(ConsumerGroup group, Topics topics, String memberId) {
        this.group = group;
        this.topics = topics;
        this.memberId = memberId;
    }

    boolean contains(Uuid topic, int partition) {
        if (!group.owners().isFree(topic, partition)) return false;
        for (Uuid namesake : deleted().getOrDefault(topics.name(topic), List.of())) {
            String owner = group.owners().of(namesake, partition);
            if (owner != null && !owner.equals(memberId) && group.member(owner).isClassic()) return false;
        }
        return true;
    }

    private Map<String, List<Uuid>> deleted() {
        if (deleted != null) return deleted;
        deleted = new HashMap<>();
        for (Uuid each : group.owners().topics()) {
            if (topics.name(each) == null && topics.kept(each) instanceof Topics.Kept it) {
                deleted.computeIfAbsent(it.name(), _ -> new ArrayList<>()).add(each);
            }
        }
        return deleted;
    }
}
