package moldau.test;

import static moldau.test.Clients.admin;
import static moldau.test.Clients.await;
import static moldau.test.Clients.consumer;
import static moldau.test.Clients.producer;
import static moldau.test.Clients.send;
import static moldau.test.Clients.take;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicReference;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.common.TopicPartitionInfo;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("long")
@Tag("libraries")
class MoldauClusterTest {
    @Test
    void theLeaderIsKilledAndThenAllAndNothingIsLost() throws Exception {
        try (var cluster = Moldau.builder().topic("orders", 1).startCluster(3)) {
            try (var producer = producer(cluster.bootstrapServers()); var admin = admin(cluster.bootstrapServers())) {
                send(producer, "orders", "one");
                var partition = allInSync(admin);
                assertEquals(3, partition.replicas().size());
                cluster.clock().advance(Duration.ofHours(1));
                cluster.node(partition.leader().id()).kill();
                assertEquals(1, send(producer, "orders", "two"));
            }
            cluster.nodes().forEach(Moldau::kill);
            assertThrows(IllegalStateException.class, () -> cluster.createTopic("late", 1));
            cluster.nodes().forEach(Moldau::restart);
            try (var consumer = consumer(cluster.bootstrapServers(), "orders")) {
                assertEquals(List.of("one", "two"), take(consumer, 2));
            }
        }
    }

    /// On a busy machine nodes may have been fenced for a moment; a leader that is in sync alone has no successor.
    private static TopicPartitionInfo allInSync(Admin admin) throws Exception {
        var seen = new AtomicReference<TopicPartitionInfo>();
        await(() -> {
            seen.set(admin.describeTopics(List.of("orders")).allTopicNames().get()
                    .get("orders").partitions().getFirst());
            return seen.get().isr().size() == seen.get().replicas().size();
        });
        return seen.get();
    }
}
