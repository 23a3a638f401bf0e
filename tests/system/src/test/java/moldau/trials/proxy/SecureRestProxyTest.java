package moldau.trials.proxy;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Path;
import java.security.KeyStore;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import javax.net.SocketFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManagerFactory;
import moldau.base.failure.Exit;
import moldau.base.tls.Authority.Spec;
import moldau.client.Event;
import moldau.client.Producer;
import moldau.client.engine.admin.AdminConfigs;
import moldau.client.engine.admin.ClusterAdmin;
import moldau.client.engine.admin.ConfigOp;
import moldau.client.engine.admin.TopicSpec;
import moldau.records.key.Compaction;
import moldau.trials.kit.FreePort;
import moldau.trials.kit.NodeProcess;
import moldau.trials.proxy.ProxyUser.Exchange;
import moldau.trials.proxy.ProxyUser.Reply;
import moldau.trials.security.Pems;
import moldau.trials.tools.CommandUser;
import moldau.wire.acl.AclOperation;
import moldau.wire.acl.AclPermission;
import moldau.wire.acl.PatternType;
import moldau.wire.acl.ResourceType;
import moldau.wire.message.AlterClientQuotasRequest;
import moldau.wire.message.AlterClientQuotasResponse;
import moldau.wire.message.CreateAclsRequest;
import moldau.wire.message.CreateAclsResponse;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// The REST proxy of a node with TLS, passwords, ACLs and a small heap.
@Tag("long")
@Timeout(240)
@Tag("services")
class SecureRestProxyTest {
    private static final String MODULE = "org.apache.kafka.common.security.plain.PlainLoginModule required ";
    private static final String ALLOWED = "127.0.0.2";
    private static final String OTHER = "127.0.0.3";
    /// Such a heap has 11 or 12 slots for readers, depending on the garbage collector.
    private static final String HEAP = "-Xmx192m";

    @TempDir
    static Path home;

    private static NodeProcess node;
    private static Map<String, String> asAdmin;
    private static ClusterAdmin admin;
    private static SocketFactory sockets;
    private static int port;

    @BeforeAll
    @Timeout(240)
    static void start() throws Exception {
        Pems pems = Pems.in(home, "Proxy CA");
        port = FreePort.next();
        String controllers = "127.0.0.1:" + FreePort.next();
        String brokers = "127.0.0.1:" + FreePort.next();
        var lines = new ArrayList<>(List.of("listeners=SASL_SSL://" + brokers + ",CONTROLLER://" + controllers,
                "controller.quorum.bootstrap.servers=" + controllers,
                "listener.security.protocol.map=CONTROLLER:PLAINTEXT,SASL_SSL:SASL_SSL",
                "security.inter.broker.protocol=SASL_SSL", "sasl.mechanism.inter.broker.protocol=PLAIN",
                "sasl.enabled.mechanisms=SCRAM-SHA-512,PLAIN",
                "listener.name.sasl_ssl.plain.sasl.jaas.config=" + MODULE + "username=node password=secret"
                        + " user_node=secret user_ann=secret user_bob=secret user_eve=secret user_tim=secret;",
                "authorizer.class.name=org.apache.kafka.metadata.authorizer.StandardAuthorizer",
                "super.users=User:node;User:ANONYMOUS", "connection.failed.authentication.delay.ms=10",
                "broker.session.timeout.ms=60000", "moldau.durability=replicated",
                "offsets.topic.num.partitions=1", "offsets.topic.replication.factor=1",
                "share.coordinator.state.topic.num.partitions=1", "share.coordinator.state.topic.min.isr=1",
                "share.coordinator.state.topic.replication.factor=1",
                "moldau.rest.listeners=https://127.0.0.1:" + port));
        lines.addAll(Pems.lines(pems.identity(Spec.of("CN=node", "127.0.0.1"))));
        node = NodeProcess.in(home).withJvmOption(HEAP).start(lines.toArray(String[]::new));
        node.awaitLine("The REST proxy is at");
        asAdmin = new HashMap<>(pems.trust());
        asAdmin.putAll(Map.of("bootstrap.servers", brokers, "security.protocol", "SASL_SSL", "sasl.mechanism", "PLAIN",
                "sasl.jaas.config", MODULE + "username=node password=secret;"));
        admin = ClusterAdmin.open(asAdmin);
        for (String each : List.of("orders", "later", "large", "jobs", "throttled")) {
            admin.topics().create(new TopicSpec(each, 1, (short) 1, Map.of()), false);
        }
        grant("ann", ALLOWED, ResourceType.TOPIC, "orders", AclOperation.ALL);
        grant("ann", ALLOWED, ResourceType.GROUP, "billing", AclOperation.READ);
        grant("bob", "*", ResourceType.TOPIC, "orders", AclOperation.DESCRIBE);
        grant("bob", "*", ResourceType.TOPIC, "later", AclOperation.DESCRIBE);
        grant("bob", "*", ResourceType.GROUP, "billing", AclOperation.READ);
        grant("tim", "*", ResourceType.TOPIC, "throttled", AclOperation.WRITE);

        var trusted = KeyStore.getInstance("PKCS12");
        trusted.load(null, null);
        trusted.setCertificateEntry("ca", pems.authority().certificate());
        var factory = TrustManagerFactory.getInstance("PKIX");
        factory.init(trusted);
        SSLContext context = SSLContext.getInstance("TLS");
        context.init(null, factory.getTrustManagers(), null);
        sockets = context.getSocketFactory();
    }

    @AfterAll
    static void stop() throws IOException {
        try {
            admin.close();
            assertEquals(List.of(), node.latestErrors());
            assertFalse(node.text().contains("OutOfMemory"));
        } finally {
            node.close();
        }
    }

    private static void grant(String user, String host, ResourceType type, String name, AclOperation operation) {
        admin.links().askAny(new CreateAclsRequest(List.of(new CreateAclsRequest.Creation(type.code(), name,
                PatternType.LITERAL.code(), "User:" + user, host, operation.code(), AclPermission.ALLOW.code()))),
                CreateAclsResponse.class).results().forEach(each -> assertEquals(0, each.errorCode()));
    }

    private static ProxyUser as(String user, String from) {
        return new ProxyUser(sockets, port, from, user + ":secret");
    }

    @Test
    void aWriterWhoMayNotReadKeepsKeysInTheirPartitionsOrIsRefused() throws IOException {
        CommandUser owner = command("node");
        CommandUser writer = command("tim");
        owner.run("", "topic create flags -p 6 --compact");
        owner.run("", "topic create clicks -p 6");
        for (String topic : List.of("flags", "clicks")) {
            grant("tim", "*", ResourceType.TOPIC, topic, AclOperation.WRITE);
            owner.run("a=1\nb=1\nc=1\nd=1\n", "produce " + topic + " --partitioner librdkafka -f %k=%v\\n");
        }
        String places = "consume flags --from-beginning --exit -f %k%p\\n";
        List<String> before = owner.run("", places).lines().sorted().toList();

        writer.run("2\n", "produce clicks -k a");
        assertTrue(writer.run(Exit.FAILED, "2\n", "produce flags -k a").contains("--partitioner"));
        for (String key : List.of("a", "b", "c", "d")) {
            as("tim", ALLOWED).post("/topics/flags?key=" + key, "2").expect(200);
        }
        as("tim", ALLOWED).post("/topics/flags?key=a", "null").expect(200);
        assertEquals(before, owner.run("", places).lines().distinct().sorted().toList());

        writer.run("\n", "produce flags -k b --tombstone");
        assertEquals(6, owner.run("", places).lines().distinct().filter(each -> each.startsWith("b")).count());
    }

    @Test
    void aWriterLearnsWhetherATopicIsCompactedAndNothingOfItsKeys() throws IOException {
        CommandUser owner = command("node");
        owner.run("", "topic create patients -p 2 --compact");
        for (String partition : List.of("0", "1")) owner.run("1\n", "produce patients -k ann -p " + partition);
        var settings = new HashMap<>(asAdmin);
        settings.put("sasl.jaas.config", MODULE + "username=tim password=secret;");

        try (ClusterAdmin writer = ClusterAdmin.open(settings)) {
            grant("tim", "*", ResourceType.TOPIC, "patients", AclOperation.DESCRIBE);
            assertEquals(Compaction.UNKNOWN, Compaction.of(writer, "patients"));
            grant("tim", "*", ResourceType.TOPIC, "patients", AclOperation.WRITE);
            assertEquals(Compaction.ON, Compaction.of(writer, "patients"));
            assertEquals(Map.of(), writer.configs()
                    .ofEach(AdminConfigs.TOPIC, List.of("patients"), List.of("cleanup.policy", "retention.ms")));
        }
        Reply erased = as("tim", ALLOWED).post("/topics/patients?key=ann&partitioner=java", "null").expect(200);
        assertFalse(erased.head().contains("Moldau-Notice"), erased.head());
    }

    private static CommandUser command(String user) {
        var settings = new HashMap<>(asAdmin);
        settings.put("sasl.jaas.config", MODULE + "username=" + user + " password=secret;");
        return new CommandUser(settings.entrySet().stream().flatMap(it -> Stream.of("-X", it.toString())).toList());
    }

    @Test
    void everyCallerNeedsTheRightPassword() throws IOException {
        for (String credentials : new String[] {null, "ann:wrong", "ann:"}) {
            Reply reply = new ProxyUser(sockets, port, ALLOWED, credentials).post("/topics/orders", "1").expect(401);
            assertTrue(reply.head().contains("WWW-Authenticate: Basic"));
        }
    }

    @Test
    void brokersApplyTheAclsOfTheCallersUserAndAddress() throws IOException {
        ProxyUser ann = as("ann", ALLOWED);
        ann.post("/topics/orders", "'paid'").expect(200);
        assertEquals("['orders']", ann.get("/topics").text());
        assertEquals("[]", as("ann", OTHER).get("/topics", "X-Forwarded-For: " + ALLOWED).text());
        String v3 = "/v3/clusters/" + ann.get("/v3/clusters").at("data", 0, "cluster_id") + "/topics/orders/records";
        for (ProxyUser each : List.of(as("ann", OTHER), as("bob", ALLOWED))) {
            each.post("/topics/orders?schema=none", "1").expect(403);
            each.post("/topics/orders", "{'value_schema':'\\'int\\'','records':[{'value':1}]}",
                    "Content-Type: application/vnd.kafka.avro.v2+json").expect(403);
            assertEquals("40301", each.post(v3, "{'value':{'data':1}}").text("error_code"));
            each.get("/topics/orders/records").expect(403);
            each.get("/topics/orders/events").expect(403);
            each.post("/topics/invented", "1").expect(403);
        }
        ann.await("POST", "/queues/foreign/take?topic=orders", "receipt").expect(403);
        assertEquals("['paid']", ann.get("/topics/orders/records").column("value", "records"));
    }

    @Test
    void aConsumerBelongsToItsUserAndHasThatUsersPermissions() throws IOException {
        String instance = "/consumers/billing/instances/a";
        String create = "{'name':'a','auto.offset.reset':'earliest'}";
        String partition = "[{'topic':'orders','partition':0,'offset':0}]}";
        assertTrue(as("ann", ALLOWED).post("/consumers/billing", create).text("base_uri").startsWith("'https://"));
        ProxyUser bob = as("bob", ALLOWED);
        for (ProxyUser each : List.of(as("ann", OTHER), bob)) each.send("DELETE", instance, "").expect(404);
        as("ann", ALLOWED).post(instance + "/offsets", "{'offsets':" + partition).expect(200);
        as("ann", ALLOWED).send("DELETE", instance, "").expect(204);

        bob.post("/consumers/billing", create.replace("}", ",'auto.commit.enable':false}")).expect(200);
        bob.post(instance + "/assignments", "{'partitions':[{'topic':'orders','partition':0}]}").expect(204);
        bob.await("GET", instance + "/records", "value").expect(403);
        bob.post(instance + "/offsets", "{'offsets':" + partition).expect(403);
        bob.send("DELETE", instance, "").expect(204);
    }

    @Test
    void aConsumerGetsItsRecordsOverTls() throws IOException {
        admin.topics().create(new TopicSpec("receipts", 1, (short) 1, Map.of()), false);
        ProxyUser user = as("node", OTHER);
        String instance = "/consumers/auditing/instances/a";
        user.post("/topics/receipts", "1").expect(200);
        user.post("/consumers/auditing", "{'name':'a','format':'json','auto.offset.reset':'earliest'}").expect(200);
        user.post(instance + "/assignments", "{'partitions':[{'topic':'receipts','partition':0}]}").expect(204);

        assertEquals("[1]", user.await("GET", instance + "/records", "value").expect(200).column("value"));
        user.send("DELETE", instance, "").expect(204);
    }

    @Test
    void aPermissionThatIsGrantedLaterTakesEffect() throws Exception {
        ProxyUser bob = as("bob", OTHER);
        bob.post("/topics/later?schema=none", "1").expect(403);
        grant("bob", "*", ResourceType.TOPIC, "later", AclOperation.WRITE);
        assertEquals("[0]", bob.post("/topics/later", "2").expect(200).column("offset", "offsets"));
    }

    @Test
    void theUsersQuotaApplies() throws IOException {
        admin.links().askAny(AlterClientQuotasRequest.DEFAULT.withEntries(List.of(new AlterClientQuotasRequest.Entry(
                List.of(new AlterClientQuotasRequest.Entity("user", "tim")),
                List.of(new AlterClientQuotasRequest.Operation("producer_byte_rate", 10_000, false))))),
                AlterClientQuotasResponse.class);
        ProxyUser tim = as("tim", OTHER);
        long beganNanos = System.nanoTime();
        tim.post("/topics/throttled", "'" + "x".repeat(140_000) + "'").expect(200);
        tim.post("/topics/throttled", "1").expect(200);
        // The quota allows 110,000 bytes in its window, so the second request waits for three seconds at least.
        assertTrue(System.nanoTime() - beganNanos > 2_000_000_000L);
    }

    @Test
    void oneUserCannotTakeAllConsumers() throws IOException {
        ProxyUser eve = as("eve", OTHER);
        int made = 0;
        while (eve.post("/consumers/many", "{'name':'" + made + "'}").status() == 200) assertTrue(++made <= 6);
        eve.post("/consumers/many", "").expect(429);
        as("ann", ALLOWED).get("/topics/orders/records").expect(200);
        for (int i = 0; i < made; i++) eve.send("DELETE", "/consumers/many/instances/" + i, "").expect(204);
        eve.post("/consumers/many", "{'name':'0'}").expect(200);
        eve.send("DELETE", "/consumers/many/instances/0", "").expect(204);
    }

    @Test
    void aBodyLargerThanTheHeapIsRefused() throws IOException {
        ProxyUser user = as("node", OTHER);
        try (Exchange announced = user.begin("POST /topics/large HTTP/1.1", "Content-Length: 5000000000")) {
            assertTrue(announced.next("HTTP/1.1 ").startsWith("413"));
        }
        String v3 = "/v3/clusters/" + user.get("/v3/clusters").at("data", 0, "cluster_id") + "/topics/large/records";
        String piece = "x".repeat(1 << 20);
        for (String path : List.of("/topics/large", v3)) {
            try (Exchange endless = user.begin("POST " + path + " HTTP/1.1", "Transfer-Encoding: chunked")) {
                endless.writeChunk("{'value':'");
                // The refusal comes with the first byte beyond the limit, however much was still to follow.
                for (int i = 0; i < 8; i++) endless.writeChunk(piece);
                assertTrue(endless.next("HTTP/1.1 ").startsWith("413"));
            }
        }
    }

    @Test
    void readersThatDoNotReadHoldLittleOfATopicLargerThanTheHeap() throws IOException {
        var settings = new HashMap<>(asAdmin);
        settings.put("compression.type", "lz4");
        byte[] value = "x".repeat(100_000).getBytes();
        try (Producer producer = Producer.open(settings)) {
            for (int i = 0; i < 2_000; i++) producer.send(Event.of("large", null, value));
            producer.send(Event.of("large", "last".getBytes(), null)).join();
        }
        ProxyUser user = as("node", OTHER);
        String line = "GET /topics/large/events?offset=earliest HTTP/1.0";
        try (Exchange first = user.begin(line); Exchange second = user.begin(line)) {
            for (Exchange each : List.of(first, second)) assertTrue(each.next("data: ").contains("'offset':0,"));
            // While both stand still, another reader goes through the whole topic.
            String search = "/topics/large/records?where=key%20%3D%20%22last%22&offset=";
            Reply page = user.get(search + 0).expect(200);
            while (!page.body().contains("last")) page = user.get(search + page.at("next")).expect(200);
            assertEquals("[2000]", page.column("offset", "records"));
            assertTrue(second.next("data: ").contains("'offset':1,"));
        }
    }

    @Test
    void oneTakeMayHoldJobsThatAreLargerThanTheHeapOnceTheyAreDecompressed() throws IOException {
        var settings = new HashMap<>(asAdmin);
        settings.put("compression.type", "zstd");
        byte[] value = "x".repeat(400_000).getBytes();
        try (Producer producer = Producer.open(settings)) {
            for (int i = 0; i < 500; i++) producer.send(Event.of("jobs", null, value));
        }
        admin.configs().alter(AdminConfigs.GROUP, "workers",
                List.of(new ConfigOp("share.auto.offset.reset", ConfigOp.SET, "earliest")));

        // The response is not read to its end, because the node has all 500 jobs before it sends the first.
        String line = "POST /queues/workers/take?topic=jobs&limit=500&timeout=30000 HTTP/1.0";
        try (Exchange take = as("node", OTHER).begin(line)) {
            assertEquals("200 OK", take.next("HTTP/1.1 "));
            take.next("Content-Type");
            var text = new StringBuilder();
            while (text.length() < 1_000) text.append((char) take.in().read());
            assertTrue(text.toString().matches("(?s).*\"offset\":0,.*\"value\":\"x+"), text.toString());
        }
    }
}
