package moldau.state.group.consumer;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import moldau.state.group.common.Topics;
import moldau.wire.Uuid;

/// The partitions that a member may be given now, because no other member can be reading them.
///
/// A classic member reads and commits by topic name. While it has a partition of a deleted topic, it may therefore be
/// reading that partition of whichever topic has the name now. The name of a topic that was not kept is unknown, so it
/// may be any name that the member subscribes to.
final class FreePartitions {
    /// Stands for the name of a deleted topic that was not kept.
    private static final String UNKNOWN_NAME = "";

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
            if (otherClassicOwner(namesake, partition) != null) return false;
        }
        for (Uuid gone : deleted().getOrDefault(UNKNOWN_NAME, List.of())) {
            ConsumerMember owner = otherClassicOwner(gone, partition);
            if (owner != null && owner.profile().topics().contains(topics.name(topic))) return false;
        }
        return true;
    }

    /// @return null unless another member has the partition, and uses the classic protocol
    private ConsumerMember otherClassicOwner(Uuid topic, int partition) {
        String owner = group.owners().of(topic, partition);
        return owner != null && !owner.equals(memberId) && group.member(owner).isClassic() ? group.member(owner) : null;
    }

    private Map<String, List<Uuid>> deleted() {
        if (deleted != null) return deleted;
        deleted = new HashMap<>();
        for (Uuid each : group.owners().topics()) {
            if (topics.name(each) != null) continue;
            String name = Objects.requireNonNullElse(topics.lastName(each), UNKNOWN_NAME);
            deleted.computeIfAbsent(name, _ -> new ArrayList<>()).add(each);
        }
        return deleted;
    }
}
