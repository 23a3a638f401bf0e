package moldau.client.admin;

import java.util.List;
import java.util.Map;

/// The topics of a sub-topology.
public record StreamsGroupSubtopologyDescription(
        String subtopologyId, List<String> sourceTopics, List<String> repartitionSinkTopics,
        Map<String, TopicInfo> stateChangelogTopics, Map<String, TopicInfo> repartitionSourceTopics) {
    /// The size and settings of an internal topic.
    public record TopicInfo(int partitions, int replicationFactor, Map<String, String> topicConfigs) {}
}
