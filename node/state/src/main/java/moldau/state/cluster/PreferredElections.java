package moldau.state.cluster;

import java.util.ArrayList;
import java.util.List;
import java.util.function.IntPredicate;
import moldau.state.Machine;
import moldau.wire.record.MetadataRecord;

/// The periodic preferred leader election. It moves most partitions at once, but first asks the leaders of
/// [PinnedPartitions] to release them.
///
/// A partition that is not released in time is moved anyway, as in Apache Kafka. The exception is one whose preferred
/// leader was recently a suspect of fast failover: Apache Kafka would never have moved it away, so moving it back must
/// not lose a record.
final class PreferredElections {
    private static final long ASKING_MS = 10_000;

    private final IntPredicate isTrusted;
    private long deadlineMs = Machine.NEVER;

    /// @param isTrusted false for a broker that was a suspect a moment ago
    PreferredElections(IntPredicate isTrusted) {
        this.isTrusted = isTrusted;
    }

    /// Whether the partition's preferred leader should lead it again.
    boolean isDue(TopicImage topic, int index) {
        PartitionImage partition = topic.partition(index);
        int preferred = partition.preferredLeader();
        return preferred != partition.leader() && partition.isr().has(preferred) && isTrusted.test(preferred);
    }

    List<MetadataRecord> elect(Scene scene, IntPredicate wasSuspect, long nowMs) {
        PartitionFilter waits = new PinnedPartitions(scene.image()).and(this::isDue);
        if (nowMs >= deadlineMs) {
            deadlineMs = Machine.NEVER;
            waits = waits.and((topic, index) -> wasSuspect.test(topic.partition(index).preferredLeader()));
        } else if (!isAsking() && !waits.list(scene.image(), (_, index) -> index).isEmpty()) {
            deadlineMs = nowMs + ASKING_MS;
        }
        PartitionFilter trusted = (topic, index) -> isTrusted.test(topic.partition(index).preferredLeader());
        var records = new ArrayList<MetadataRecord>();
        new Elections(scene, records).preferred(trusted.without(waits));
        return records;
    }

    boolean isAsking() {
        return deadlineMs != Machine.NEVER;
    }

    /// When [#elect] has to be called again at the latest.
    long deadlineMs() {
        return deadlineMs;
    }
}
