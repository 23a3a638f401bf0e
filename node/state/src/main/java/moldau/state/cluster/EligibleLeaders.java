package moldau.state.cluster;

import java.util.ArrayList;
import java.util.List;
import java.util.function.BiPredicate;
import moldau.base.RareSituation;
import moldau.wire.record.ClearElrRecord;
import moldau.wire.record.MetadataRecord;
import moldau.wire.record.PartitionChangeRecord;

/// What becomes of eligible leader replicas (KIP-966) when `min.insync.replicas` changes, or their feature does.
///
/// They left the in-sync replicas when nothing could be committed without them any more. Where those that
/// are left are enough under the new minimum a leader may go on without them: there they are forgotten.
/// Elsewhere they have all that was committed as before, and perhaps nobody else has it on a disk: there
/// they stay. Apache Kafka forgets them everywhere.
final class EligibleLeaders {
    private final Scene scene;
    private final List<MetadataRecord> records;

    /// @param records decided so far, the change among them; takes what is decided here
    EligibleLeaders(Scene scene, List<MetadataRecord> records) {
        this.scene = scene;
        this.records = records;
    }

    void minimumChanged(ConfigResource resource) {
        if (!scene.image().isElrEnabled()) return;
        Scene after = scene.after(records);
        BiPredicate<TopicImage, PartitionImage> isKept =
                (topic, partition) -> isShort(topic, partition, scene) && isShort(topic, partition, after);
        if (resource.type() == ConfigResource.TOPIC) {
            forget(scene.image().topic(resource.name()), isKept);
        } else if (resource.equals(ConfigResource.ALL_BROKERS)) {
            forget(topicsWithSome(), isKept);
        }
    }

    /// While the feature is off, the controller does not follow the minimum by which a leader commits. So they stay
    /// only where nobody is in sync, because nothing is committed there.
    void featureSwitched() {
        BiPredicate<TopicImage, PartitionImage> isKept = (_, partition) -> partition.isr().isEmpty();
        List<TopicImage> topics = topicsWithSome();
        if (topics.stream().anyMatch(it -> hasSome(it, isKept))) RareSituation.FEATURE_SWITCHES_WITHOUT_LEADER.mark();
        if (topics.stream().anyMatch(each -> hasSome(each, isKept.negate()))) forget(topics, isKept);
    }

    private List<TopicImage> topicsWithSome() {
        var topics = new ArrayList<TopicImage>();
        for (var entry : scene.image().topics()) {
            if (hasSome(entry.getValue(), (_, _) -> true)) topics.add(entry.getValue());
        }
        return topics;
    }

    private void forget(List<TopicImage> all, BiPredicate<TopicImage, PartitionImage> isKept) {
        if (all.stream().noneMatch(each -> hasSome(each, isKept))) records.add(ClearElrRecord.DEFAULT);
        else for (TopicImage each : all) forget(each, isKept);
    }

    private void forget(TopicImage topic, BiPredicate<TopicImage, PartitionImage> isKept) {
        if (hasSome(topic, isKept.negate())) RareSituation.ELIGIBLE_LEADERS_ARE_FORGOTTEN.mark();
        if (!hasSome(topic, isKept)) {
            records.add(ClearElrRecord.DEFAULT.withTopicName(topic.name()));
            return;
        }
        for (int i = 0; i < topic.partitionCount(); i++) {
            PartitionImage partition = topic.partition(i);
            if (!exist(partition) || isKept.test(topic, partition)) continue;
            records.add(PartitionChangeRecord.DEFAULT.withTopicId(topic.id()).withPartitionId(i)
                    .withEligibleLeaderReplicas(List.of()).withLastKnownElr(List.of()));
        }
    }

    private static boolean hasSome(TopicImage topic, BiPredicate<TopicImage, PartitionImage> where) {
        for (int i = 0; i < topic.partitionCount(); i++) {
            if (exist(topic.partition(i)) && where.test(topic, topic.partition(i))) return true;
        }
        return false;
    }

    private static boolean exist(PartitionImage partition) {
        return !partition.elr().isEmpty() || !partition.lastKnownElr().isEmpty();
    }

    private static boolean isShort(TopicImage topic, PartitionImage partition, Scene when) {
        return partition.isr().size() < Math.min(when.minIsr(topic.name()), partition.replicas().size());
    }
}
