package moldau.cli.kafka;

import moldau.cli.session.ClusterClients;
import moldau.client.Unreachable;

/// Assigns a topic to a consumer without a group as soon as it exists. Scripts start the console consumer before the
/// application that creates its topic.
final class AwaitedTopic {
    private static final long EVERY_MS = 500;

    private final ClusterClients cluster;
    private final String topic;
    private final Runnable assign;
    private boolean isAssigned;
    private long lastMs;

    /// @param assign is run once, when the topic exists
    AwaitedTopic(ClusterClients cluster, String topic, Runnable assign) {
        this.cluster = cluster;
        this.topic = topic;
        this.assign = assign;
    }

    /// Call this between polls.
    void look() {
        long nowMs = cluster.admin().nowMs();
        if (isAssigned || nowMs - lastMs < EVERY_MS) return;
        lastMs = nowMs;
        try {
            if (cluster.admin().topics().find(topic) == null) return;
        } catch (Unreachable _) {
            // The consumer outlasts an outage.
            return;
        }
        assign.run();
        isAssigned = true;
    }
}
