package moldau.state.group.offsets;

import java.util.concurrent.TimeUnit;
import moldau.state.UnreadOffsets;
import moldau.state.group.common.Group;
import moldau.state.group.common.Groups;
import moldau.state.group.common.Topics;
import moldau.wire.Uuid;

/// Tells retention where the running groups are.
public final class RunningGroups {
    /// A consumer that is stuck leaves its group again and again, and one that assigns its partitions never joins. So a
    /// group still runs for this long after its last member or commit. It exceeds the age at which [Expiry] renews.
    private static final long IDLE_MS_MAX = TimeUnit.DAYS.toMillis(1);

    private final Groups groups;
    private final Offsets offsets;
    private final Topics topics;

    public RunningGroups(Groups groups, Offsets offsets, Topics topics) {
        this.groups = groups;
        this.offsets = offsets;
        this.topics = topics;
    }

    public void addOffsets(UnreadOffsets to, long wallMs) {
        for (String id : offsets.groups()) {
            Group group = groups.get(id);
            offsets.of(id).forEach((partition, committed) -> {
                Uuid topicId = committed.topicId().isZero() ? topics.id(partition.topic()) : committed.topicId();
                if (!to.wants(topicId) || committed.offset() < 0) return;
                boolean runs = OffsetUse.mayRead(group, partition.topic())
                        || OffsetUse.idleMs(group, committed, wallMs) < IDLE_MS_MAX;
                if (runs) to.add(topicId, partition.index(), committed.offset(), id);
            });
        }
    }
}
