package moldau.server.client;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicReference;
import moldau.backup.Backup;
import moldau.client.Event;
import moldau.client.Refused;
import moldau.client.TopicPartition;
import moldau.client.Unreachable;
import moldau.client.engine.admin.AdminOffsets;
import moldau.client.engine.admin.ClusterAdmin;
import moldau.client.engine.admin.TopicSpec;
import moldau.client.engine.stored.StoredBatches;
import moldau.registry.store.SchemaStore;
import moldau.server.NodeServer;
import moldau.server.client.NodeConnection.Job;
import moldau.wire.Uuid;
import moldau.wire.message.AlterClientQuotasRequest;
import moldau.wire.message.AlterClientQuotasResponse;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(120)
class NodeConnectionTest {
    private static final String PLAIN = "org.apache.kafka.common.security.plain.PlainLoginModule required ";
    private static final byte[] VALUE = new byte[100_000];

    private static NodeServer server;

    private final AtomicReference<String> password = new AtomicReference<>("new");

    @BeforeAll
    static void start(@TempDir Path home) {
        server = NodeServer.startDevelopment(Map.of("log.dirs", home.toString(), "moldau.http.listeners", "",
                "listeners", "NODES://127.0.0.1:0,CONTROLLER://127.0.0.1:0", "inter.broker.listener.name", "NODES",
                "listener.security.protocol.map", "NODES:SASL_PLAINTEXT,CONTROLLER:PLAINTEXT",
                "sasl.enabled.mechanisms", "PLAIN", "sasl.mechanism.inter.broker.protocol", "PLAIN",
                "listener.name.nodes.plain.sasl.jaas.config", PLAIN + "username=node password=new user_node=new;"));
    }

    @AfterAll
    static void stop() {
        server.close();
    }

    private NodeConnection connection() {
        return new NodeConnection(() -> Map.of("bootstrap.servers", server.bootstrapServers(),
                "security.protocol", "SASL_PLAINTEXT", "sasl.mechanism", "PLAIN",
                "sasl.jaas.config", PLAIN + "username=node password=" + password.get() + ";"));
    }

    @Test
    void theRegistryConnectsAnewAfterItWasTurnedAway() {
        try (NodeConnection cluster = connection()) {
            password.set("old");
            var store = new SchemaStore(() -> cluster.admin(Job.REGISTRY));
            assertThrows(Refused.class, store::current);

            password.set("new");
            store.current();
            ClusterAdmin admin = cluster.admin(Job.REGISTRY);
            assertNull(admin.topics().find("absent"));
            assertSame(admin, cluster.admin(Job.REGISTRY));
        }
    }

    @Test
    void theProducerConnectsAnewAfterItWasTurnedAway() throws Exception {
        try (NodeConnection cluster = connection()) {
            TopicPartition partition = create(cluster, "warnings");
            password.set("old");
            assertThrows(Exception.class, () -> cluster.write(Event.of("warnings", null, VALUE)));

            password.set("new");
            cluster.write(Event.of("warnings", null, VALUE));
            assertEquals(1L,
                    cluster.admin(Job.BACKUP).offsets().at(List.of(partition), AdminOffsets.LATEST).get(partition));
        }
    }

    /// The registry decides by such a fetch whether a write without a response has arrived.
    @Test
    void aThrottledFetchDoesNotPassForAnEmptyLog() throws Exception {
        try (NodeConnection cluster = connection()) {
            TopicPartition partition = create(cluster, "throttled");
            cluster.write(Event.of("throttled", null, VALUE));
            ClusterAdmin admin = cluster.admin(Job.BACKUP);
            var quota = new AlterClientQuotasRequest.Entry(
                    List.of(new AlterClientQuotasRequest.Entity("client-id", Backup.CLIENT_ID)),
                    List.of(new AlterClientQuotasRequest.Operation("consumer_byte_rate", 1_000, false)));
            admin.links().askAny(new AlterClientQuotasRequest(List.of(quota), false), AlterClientQuotasResponse.class);
            int broker = server.node().settings().nodeId();

            Unreachable failure = assertThrows(Unreachable.class, () -> {
                // A client waits when it is told to, so only a new one asks while the quota is used up.
                do {
                    cluster.disconnect(Job.BACKUP);
                } while (new StoredBatches(cluster.admin(Job.BACKUP), partition, Uuid.ZERO)
                        .fetchOnce(broker, 0, 60_000).batches().next());
            });
            assertEquals("the leader of " + partition + " returns no records from offset 0", failure.getMessage());
        }
    }

    private static TopicPartition create(NodeConnection cluster, String topic) {
        cluster.admin(Job.BACKUP).topics().create(new TopicSpec(topic, 1, (short) 1, Map.of()), false);
        return new TopicPartition(topic, 0);
    }
}
