package moldau.client.admin;

import java.util.List;
import java.util.Map;

/// The topics of a sub-topology.
public record StreamsGroupSubtopologyDescription(
        String subtopologyId, List<String> sourceTopics, List<String> repartitionSinkTopics,
        Map<String, TopicInfo> stateChangelogTopics, Map<String, TopicInfo> repartitionSourceTopics) {
    /// How an internal topic is made.
    public record TopicInfo(int partitions, int replicationFactor, Map<String, String> topicConfigs) {}
}
