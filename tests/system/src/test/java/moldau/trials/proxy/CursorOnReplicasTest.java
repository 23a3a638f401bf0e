package moldau.trials.proxy;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import javax.net.SocketFactory;
import moldau.client.Event;
import moldau.client.Producer;
import moldau.client.engine.admin.ClusterAdmin;
import moldau.client.engine.admin.TopicSpec;
import moldau.http.CallerClients;
import moldau.http.HttpListener;
import moldau.http.Logins;
import moldau.proxy.BrowserOrigins;
import moldau.proxy.ProxyDialect;
import moldau.proxy.RestProxy;
import moldau.test.Moldau;
import moldau.test.MoldauCluster;
import moldau.test.RequestKind;
import moldau.trials.kit.FreePort;
import moldau.trials.proxy.ProxyUser.Reply;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/// The REST proxy neither refuses nor rewinds a cursor on the word of one node, which may be behind the others.
@Timeout(180)
@Tag("long")
@Tag("services")
class CursorOnReplicasTest {
    private static MoldauCluster cluster;
    private static RestProxy proxy;
    private static ProxyUser user;

    @BeforeAll
    static void start() throws IOException {
        // A follower must stay in sync however slow the machine is.
        cluster = Moldau.builder().setting("replica.lag.time.max.ms", 600_000)
                .setting("broker.session.timeout.ms", 600_000).startCluster(3);
        user = new ProxyUser(SocketFactory.getDefault(), FreePort.next(), "127.0.0.1", null);
        proxy = new RestProxy(new HttpListener.Place("127.0.0.1", user.port(), false, null),
                new Logins.Access(new OneAddress(), null, _ -> new CallerClients(() -> settings(), null)),
                new RestProxy.Setup(new BrowserOrigins(List.of(), false), ProxyDialect.CONFLUENT, () -> "c", false,
                        ""));
    }

    @AfterAll
    static void stop() {
        proxy.close();
        cluster.close();
    }

    private static Map<String, String> settings() {
        return Map.of("bootstrap.servers", cluster.bootstrapServers());
    }

    /// @return the leader, and then the followers
    private static List<Moldau> createTopic(String name) {
        try (ClusterAdmin admin = ClusterAdmin.open(settings())) {
            cluster.createTopic(name, 1);
            return admin.topics().find(name).partitions().getFirst().replicaNodes().stream().map(cluster::node)
                    .toList();
        }
    }

    @Test
    void theLeaderAloneDoesNotDecide() throws IOException {
        Moldau follower = createTopic("quiet").get(1);

        try (var _ = follower.refuse(RequestKind.LIST_OFFSETS, "KAFKA_STORAGE_ERROR")) {
            user.get("/topics/quiet/records?offset=0:1").expect(503);
        }
        user.get("/topics/quiet/records?offset=0:1").expect(416);
    }

    @Test
    void aMinorityOfTheReplicasDoesNotDecide() throws IOException {
        try (ClusterAdmin admin = ClusterAdmin.open(settings())) {
            admin.topics().create(new TopicSpec("pair", 1, (short) 2, Map.of()), false);
        }
        Reply partition = untilStatus(200, "/topics/pair/partitions/0");
        Moldau follower = cluster.node(((Number) partition.at("replicas", 1, "broker")).intValue());
        follower.stop();
        try {
            user.await("GET", "/topics/pair/partitions/0", "\"in_sync\":false");
            user.get("/topics/pair/records?offset=0:1").expect(503);
        } finally {
            follower.restart();
        }
        untilStatus(416, "/topics/pair/records?offset=0:1");
    }

    /// The test's timeout ends the wait.
    private static Reply untilStatus(int status, String path) throws IOException {
        while (true) {
            Reply reply = user.get(path);
            if (reply.status() == status) return reply;
        }
    }

    @Test
    void aLeaderThatDoesNotKnowTheOffsetRewindsNoCursor() throws IOException {
        Moldau leader = createTopic("behind").getFirst();
        try (Producer producer = Producer.open(settings())) {
            for (int i = 0; i < 3; i++) producer.send(Event.of("behind", null, new byte[1])).join();
        }

        try (var _ = leader.refuse(RequestKind.FETCH, "OFFSET_OUT_OF_RANGE")) {
            user.get("/topics/behind/records?offset=0:2").expect(503);
        }
        assertEquals("[2]", user.get("/topics/behind/records?offset=0:2").expect(200).column("offset", "records"));
    }

    @Test
    void aStreamBeginsAgainInATopicThatIsCreatedAgain() throws IOException {
        createTopic("twice");
        user.post("/topics/twice", "1\n2\n3").expect(200);

        try (var stream = user.begin("GET /topics/twice/events?offset=0:2 HTTP/1.0");
                ClusterAdmin admin = ClusterAdmin.open(settings())) {
            assertTrue(stream.next("data: ").endsWith("'value':3}"));
            admin.topics().delete("twice");
            createTopic("twice");
            try (Producer producer = Producer.open(settings())) {
                producer.send(Event.of("twice", null, new byte[] {'4'})).join();
            }

            assertTrue(stream.next("data: ").endsWith("'value':4}"));
            assertEquals("0:1", stream.next("id: "));
        }
    }

    @Test
    void anOffsetThatOneReplicaHasReachedIsNotWrong() throws IOException {
        Moldau leader = createTopic("ahead").getFirst();

        try (var _ = leader.refuse(RequestKind.FETCH, "KAFKA_STORAGE_ERROR");
                Producer producer = Producer.open(Map.of("bootstrap.servers", cluster.bootstrapServers(), "acks", "1",
                        "enable.idempotence", "false"))) {
            // A fetch that was already waiting may still copy the first record.
            for (int i = 0; i < 2; i++) producer.send(Event.of("ahead", null, new byte[1])).join();

            assertNotEquals(416, user.get("/topics/ahead/records?offset=0:2").status());
            user.get("/topics/ahead/records?offset=0:3").expect(416);
        }
    }
}
