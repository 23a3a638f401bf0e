package moldau.tables;

import java.util.Map;
import moldau.client.engine.admin.ClusterAdmin;

/// The cluster whose topics become tables.
///
/// @param connection the settings of a consumer
public record TableCluster(ClusterAdmin admin, Map<String, String> connection) {
    TopicFeed feed(String topic) {
        return new TopicFeed(admin, connection, topic);
    }
}
