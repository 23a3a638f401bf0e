package moldau.state.cluster;

import java.util.function.IntPredicate;
import moldau.state.Machine;
import moldau.wire.Uuid;

/// The periodic preferred leader election. Most partitions move as a [PlannedChange]. The leaders of two kinds of
/// [PinnedPartitions] are asked to release them instead:
///
/// - The preferred leader was recently a suspect of fast failover. Apache Kafka would never have moved the partition
///   away, so it moves back only if that loses no record.
/// - The leader runs a release without planned handovers. If it does not release the partition in time, the partition
///   is moved anyway, as in Apache Kafka.
final class PreferredElections {
    private static final long ASKING_MS = 10_000;

    private final IntPredicate isTrusted;
    private long deadlineMs = Machine.NEVER;

    /// @param isTrusted false for a broker that was a suspect, or had another address, a moment ago
    PreferredElections(IntPredicate isTrusted) {
        this.isTrusted = isTrusted;
    }

    /// Whether the partition's preferred leader should lead it again.
    boolean isDue(TopicImage topic, int index) {
        PartitionImage partition = topic.partition(index);
        int preferred = partition.preferredLeader();
        return preferred != partition.leader() && partition.isr().has(preferred) && isTrusted.test(preferred);
    }

    void elect(Scene scene, IntPredicate wasSuspect, long nowMs, PlannedChange.Sink changes) {
        PartitionFilter ofSuspect = (topic, index) -> wasSuspect.test(topic.partition(index).preferredLeader());
        PartitionFilter canBePlanned =
                (topic, index) -> PlannedChanges.handsOver(scene.image(), topic.partition(index).leader());
        PartitionFilter waits =
                new PinnedPartitions(scene.image()).and(this::isDue).without(canBePlanned.without(ofSuspect));
        if (nowMs >= deadlineMs) {
            deadlineMs = Machine.NEVER;
            waits = waits.and(ofSuspect);
        } else if (!isAsking() && !waits.list(scene.image(), (_, index) -> index).isEmpty()) {
            deadlineMs = nowMs + ASKING_MS;
        }
        for (var entry : scene.image().topicsById()) {
            TopicImage topic = entry.getValue();
            for (int i = 0; i < topic.partitionCount(); i++) {
                boolean isAway = topic.partition(i).leader() != topic.partition(i).preferredLeader();
                if (isAway && !waits.has(topic, i)) changes.submit(topic.name(), i, election(topic.id(), i));
            }
        }
    }

    private PlannedChange election(Uuid topicId, int index) {
        return (scene, records) -> {
            if (scene.image().partition(topicId, index) instanceof PartitionImage it
                    && isTrusted.test(it.preferredLeader())) {
                new Elections(scene, records).preferred(scene.image().topic(topicId), index);
            }
            return Problem.NONE;
        };
    }

    boolean isAsking() {
        return deadlineMs != Machine.NEVER;
    }

    /// When [#elect] has to be called again at the latest.
    long deadlineMs() {
        return deadlineMs;
    }
}
