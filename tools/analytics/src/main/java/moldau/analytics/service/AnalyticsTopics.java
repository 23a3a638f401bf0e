package moldau.analytics.service;

import java.time.Duration;
import java.util.Map;
import moldau.client.Refused;
import moldau.client.engine.admin.ClusterAdmin;
import moldau.client.engine.admin.TopicSpec;
import moldau.wire.Errors;

/// The names under which one installation keeps its data in a cluster.
///
/// @param application the `application.id` of the Streams program, which also starts the names of its internal topics
/// @param events the input topic
public record AnalyticsTopics(String application, String events) {
    private static final int PARTITIONS = 4;
    private static final short BROKER_DEFAULT = -1;

    public static AnalyticsTopics named(String name) {
        return new AnalyticsTopics(name, name + "-events");
    }

    public String deadLetters() {
        return application + "-dead-letters";
    }

    public String logPositions() {
        return application + "-log-positions";
    }

    /// Creates the topics that are missing. An existing topic keeps its settings.
    ///
    /// @param retention of the input topic, from which the stores can be computed again; null for the broker's default
    /// @return whether the input topic is new
    public boolean create(ClusterAdmin admin, Duration retention) {
        create(admin, deadLetters(), 1, Map.of());
        return create(admin, events, PARTITIONS,
                retention == null ? Map.of() : Map.of("retention.ms", Long.toString(retention.toMillis())));
    }

    public void createLogPositions(ClusterAdmin admin) {
        // A followed log commits every second. Small segments let compaction keep the topic short.
        create(admin, logPositions(), 1, Map.of("cleanup.policy", "compact", "segment.bytes", "4194304"));
    }

    private static boolean create(ClusterAdmin admin, String topic, int partitions, Map<String, String> settings) {
        try {
            admin.topics().create(new TopicSpec(topic, partitions, BROKER_DEFAULT, settings), false);
            return true;
        } catch (Refused e) {
            // A principal that may not create topics can still use those that an administrator has created.
            if (e.code() == Errors.TOPIC_ALREADY_EXISTS) return false;
            if (e.code() == Errors.TOPIC_AUTHORIZATION_FAILED && exists(admin, topic)) return false;
            throw e;
        }
    }

    private static boolean exists(ClusterAdmin admin, String topic) {
        return admin.topics().list().stream().anyMatch(each -> topic.equals(each.name()));
    }
}
