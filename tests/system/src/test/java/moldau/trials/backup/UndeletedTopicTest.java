package moldau.trials.backup;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.Map;
import java.util.Optional;
import moldau.client.engine.admin.ClusterAdmin;
import moldau.client.engine.admin.TopicSpec;
import moldau.client.net.Wait;
import moldau.status.UndeletedTopic;
import moldau.test.Moldau;
import moldau.test.MoldauCluster;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("long")
@Tag("services")
@Tag("moldau.broker.storage")
class UndeletedTopicTest {
    @Test
    void aPartitionWithoutALeaderIsAnObstacle() {
        try (MoldauCluster cluster = Moldau.builder().startCluster(3);
                ClusterAdmin admin = ClusterAdmin.open(Map.of("bootstrap.servers", cluster.bootstrapServers()))) {
            admin.topics().create(new TopicSpec("orders", 3, (short) 1, Map.of()), false);
            assertEquals(Optional.empty(), UndeletedTopic.obstacle(admin, "orders"));

            cluster.nodes().getLast().stop();

            assertTrue(Wait.inRealTime().upTo(60_000).until(() ->
                    UndeletedTopic.obstacle(admin, "orders").orElse("").contains("no leader yet")));
        }
    }
}
