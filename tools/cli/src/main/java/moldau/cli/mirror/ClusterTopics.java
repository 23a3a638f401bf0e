package moldau.cli.mirror;

import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import moldau.broker.mirror.LocalTopics;
import moldau.client.engine.admin.ClusterAdmin;
import moldau.client.engine.admin.AdminConfigs;
import moldau.wire.inventory.CarriedSettings;
import moldau.wire.inventory.TopicState;
import moldau.wire.message.DescribeConfigsResponse;
import moldau.wire.message.MetadataResponse;
import moldau.wire.mirror.TopicMirror;

/// A snapshot of the target cluster's topics and their configs.
final class ClusterTopics implements LocalTopics {
    private final Map<String, Outline> outlines = new TreeMap<>();
    private final Map<String, Map<String, String>> settings = new HashMap<>();
    private final Map<String, Map<String, String>> inEffect = new HashMap<>();

    ClusterTopics(ClusterAdmin admin) {
        for (MetadataResponse.Topic each : admin.topics().list()) {
            int epoch = each.partitions().stream().mapToInt(MetadataResponse.Partition::leaderEpoch).max().orElse(0);
            outlines.put(each.name(), new Outline(each.topicId().toString(), each.partitions().size(),
                    CarriedSettings.replicationFactor(each), epoch));
            settings.put(each.name(), new HashMap<>());
        }
        admin.configs().withDurability(describe(admin, List.copyOf(outlines.keySet()))).forEach((topic, described) -> {
            for (DescribeConfigsResponse.Config each : described) {
                if (TopicState.isStored(each)) settings.get(topic).put(each.name(), each.value());
            }
            inEffect.put(topic, CarriedSettings.values(described));
        });
    }

    /// Returns all settings of these topics, without the topics that the cluster refuses to describe.
    static Map<String, List<DescribeConfigsResponse.Config>> describe(ClusterAdmin admin, List<String> topics) {
        return new TreeMap<>(admin.configs().describe(topics,
                each -> new AdminConfigs.Resource(AdminConfigs.TOPIC, each),
                new AdminConfigs.Detail(null, false, false))
                .await().accepted());
    }

    /// Lets a promoted topic count as the mirror's, so that it is compared by the rules for a mirrored one.
    void countAsMirrored(String topic, String mirror) {
        settings.get(topic).put(TopicMirror.NAME, mirror);
        settings.get(topic).remove(TopicMirror.CLOSING);
    }

    boolean isCompacted(String topic) {
        return inEffect(topic).getOrDefault("cleanup.policy", "").contains("compact");
    }

    /// Returns all settings of a topic, also those that it inherits; none if they are not known.
    Map<String, String> inEffect(String topic) {
        return inEffect.getOrDefault(topic, Map.of());
    }

    /// Returns the value of [TopicMirror#PROMOTED_AT] for each topic that has one.
    Map<String, String> promotions() {
        var all = new TreeMap<String, String>();
        for (String each : names()) all.compute(each, (topic, _) -> setting(topic, TopicMirror.PROMOTED_AT));
        return all;
    }

    @Override
    public Collection<String> names() {
        return outlines.keySet();
    }

    @Override
    public Outline outline(String topic) {
        return outlines.get(topic);
    }

    @Override
    public String setting(String topic, String key) {
        return settings.getOrDefault(topic, Map.of()).get(key);
    }
}
