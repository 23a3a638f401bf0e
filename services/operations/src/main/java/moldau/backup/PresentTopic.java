package moldau.backup;

import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import moldau.client.Admin;
import moldau.client.Refused;
import moldau.client.TopicPartition;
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
    /// @param refusals gets each topic whose settings cannot be read, and which therefore has no mirror and no mark
    static Map<String, PresentTopic> find(Admin admin, Collection<String> names, Consumer<Refused> refusals) {
        var bulk = new BulkAdmin(admin);
        Map<String, MetadataResponse.Topic> topics = bulk.topics(names);
        var configs = bulk.configs(Admin.TOPIC, topics.keySet(), List.of(TopicMirror.NAME, Restore.MARK),
                (_, why) -> refusals.accept(why));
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

    /// @throws Refused if the settings of a topic cannot be read
    static Map<String, PresentTopic> find(Admin admin, Collection<String> names) {
        return find(admin, names, why -> {
            throw why;
        });
    }
}
