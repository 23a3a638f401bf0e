package moldau.backup;

import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.IntStream;
import moldau.client.Refused;
import moldau.client.TopicPartition;
import moldau.client.engine.admin.AdminConfigs;
import moldau.client.engine.admin.ClusterAdmin;
import moldau.wire.Errors;
import moldau.wire.Uuid;
import moldau.wire.inventory.CarriedSettings;
import moldau.wire.inventory.TopicState;
import moldau.wire.message.MetadataResponse;
import moldau.wire.mirror.TopicMirror;

/// A topic of the cluster that has the name of one in a backup.
///
/// @param mirror null unless a mirror copies the topic
/// @param mark the value of [Restore#MARK], or null
record PresentTopic(Uuid id, List<TopicPartition> partitions, String mirror, String mark) {
    /// Returns those of the topics that exist.
    ///
    /// @throws Refused if the settings of a topic cannot be read
    static Map<String, PresentTopic> find(ClusterAdmin admin, Collection<String> names) {
        return find(admin, names, true);
    }

    /// As [#find], but a topic whose settings the user may not read has no mirror and no mark.
    static Map<String, PresentTopic> findAsPermitted(ClusterAdmin admin, Collection<String> names) {
        return find(admin, names, false);
    }

    private static Map<String, PresentTopic> find(ClusterAdmin admin, Collection<String> names, boolean needsSettings) {
        Map<String, MetadataResponse.Topic> topics = admin.topics().metadata(names).map((name, it) -> {
            Refused.check(it.errorCode(), "topic " + name, null);
            return it;
        }).await().allExcept(Errors.UNKNOWN_TOPIC_OR_PARTITION);
        var described = admin.configs()
                .describe(AdminConfigs.TOPIC, topics.keySet(), List.of(TopicMirror.NAME, Restore.MARK)).await();
        var configs = needsSettings ? described.all() : described.accepted();
        var found = new TreeMap<String, PresentTopic>();
        topics.forEach((name, topic) -> {
            Map<String, String> state = CarriedSettings.values(
                    configs.getOrDefault(name, List.of()).stream().filter(TopicState::isStored).toList());
            state.remove(TopicMirror.NAME, "");
            found.put(name, new PresentTopic(topic.topicId(),
                    IntStream.range(0, topic.partitions().size()).mapToObj(i -> new TopicPartition(name, i)).toList(),
                    state.get(TopicMirror.NAME), state.get(Restore.MARK)));
        });
        return found;
    }
}
