package moldau.trials.clients;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import moldau.client.TopicPartition;
import moldau.client.admin.Admin;
import moldau.client.admin.ListOffsetsOptions;
import moldau.client.admin.NewTopic;
import moldau.client.admin.OffsetSpec;
import moldau.client.admin.RecordsToDelete;
import moldau.client.common.errors.TimeoutException;
import moldau.test.Moldau;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Admin calls about many partitions whose only broker is down.
@Tag("long")
@Tag("libraries")
class LeaderlessAdminTest {

    private static final int PARTITIONS = 100;

    @Test
    void partitionsWaitTogetherAndHoldUpNoOther() throws Exception {
        try (var cluster = Moldau.builder().startCluster(3);
                var admin = Admin.create(Map.of("bootstrap.servers", cluster.nodes().getFirst().bootstrapServers()))) {
            Moldau down = cluster.nodes().getLast();
            var replicas = new HashMap<Integer, List<Integer>>();
            var latest = new HashMap<TopicPartition, OffsetSpec>();
            var before = new HashMap<TopicPartition, RecordsToDelete>();
            for (int i = 0; i < PARTITIONS; i++) {
                replicas.put(i, List.of(i == 0 ? cluster.nodes().getFirst().id() : down.id()));
                latest.put(new TopicPartition("t", i), OffsetSpec.latest());
                before.put(new TopicPartition("t", i), RecordsToDelete.beforeOffset(0));
            }
            admin.createTopics(List.of(new NewTopic("t", replicas))).all().get();
            down.stop();
            var led = new TopicPartition("t", 0);

            double requestsBefore = requests(admin);
            var late = admin.listOffsets(latest, new ListOffsetsOptions().timeoutMs(1_000)).all();
            assertInstanceOf(TimeoutException.class, assertThrows(ExecutionException.class, late::get).getCause());
            double requests = requests(admin) - requestsBefore;
            assertTrue(requests < PARTITIONS / 2, requests + " requests");

            var offsets = admin.listOffsets(latest);
            var deleted = admin.deleteRecords(before);
            var producers = admin.describeProducers(latest.keySet());
            assertEquals(0, offsets.partitionResult(led).get().offset());
            assertEquals(0, deleted.lowWatermarks().get(led).get().lowWatermark());
            assertEquals(List.of(), producers.partitionResult(led).get().activeProducers());
            assertFalse(offsets.all().isDone());

            down.restart();
            assertEquals(latest.keySet(), offsets.all().get().keySet());
            assertEquals(latest.keySet(), producers.all().get().keySet());
            deleted.all().get();
        }
    }

    private static double requests(Admin admin) {
        return (double) admin.metrics().values().stream().filter(it -> it.metricName().name().equals("request-total"))
                .findFirst().orElseThrow().metricValue();
    }
}
