package moldau.client;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.util.List;
import java.util.Map;
import moldau.base.sim.Universe;
import moldau.base.sim.Weather;
import moldau.client.engine.admin.ClusterAdmin;
import moldau.wire.Errors;
import moldau.wire.message.Api;
import moldau.wire.message.ListGroupsRequest;
import moldau.wire.message.ListGroupsResponse;
import moldau.wire.message.MetadataResponse;
import moldau.wire.message.Request;
import moldau.wire.message.Response;
import org.junit.jupiter.api.Test;

/// The admin client against a broker that offers what Apache Kafka 3.7 does.
class OlderBrokerTest {
    private final Universe universe = new Universe(4, Weather.CALM);
    private final ClusterAdmin admin;

    OlderBrokerTest() {
        var broker = new ScriptedBroker(universe, "old", OlderBrokerTest::answer);
        broker.offer(Api.DESCRIBE_TOPIC_PARTITIONS, -1);
        broker.offer(Api.LIST_GROUPS, 4);
        admin = ClusterAdmin.open(universe.host("client").bootStepped(), Map.of("bootstrap.servers", "old:9092"));
    }

    private static Response answer(Request request) {
        if (request instanceof ListGroupsRequest) {
            return ListGroupsResponse.DEFAULT.withGroups(List.of(ListGroupsResponse.Group.DEFAULT.withGroupId("g")));
        }
        var partition = MetadataResponse.Partition.DEFAULT.withLeaderId(1).withReplicaNodes(List.of(1, 2))
                .withIsrNodes(List.of(1));
        return MetadataResponse.DEFAULT.withBrokers(List.of(new MetadataResponse.Broker(1, "old", 9092, null)))
                .withTopics(List.of(MetadataResponse.Topic.DEFAULT.withName("t")
                        .withPartitions(List.of(partition.withPartitionIndex(1), partition))));
    }

    @Test
    void topicsAreDescribedFromMetadata() {
        var partitions = admin.topics().describe(List.of("t")).getFirst().partitions();

        assertEquals(List.of(0, 1), partitions.stream().map(each -> each.partitionIndex()).toList());
        assertEquals(1, partitions.getFirst().leaderId());
        assertEquals(List.of(1, 2), partitions.getFirst().replicaNodes());
        assertEquals(List.of(1), partitions.getFirst().isrNodes());
    }

    @Test
    void allItsGroupsAreClassic() {
        assertEquals("g", admin.groups().list(List.of(), List.of("Classic", "Consumer")).getFirst().groupId());

        Refused refused = assertThrows(Refused.class, () -> admin.groups().list(List.of(), List.of("Share")));
        assertEquals(Errors.UNSUPPORTED_VERSION, refused.code());
    }
}
