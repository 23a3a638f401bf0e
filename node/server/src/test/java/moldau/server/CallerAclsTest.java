package moldau.server;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.InetAddress;
import java.net.Socket;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import moldau.broker.access.NodePass;
import moldau.broker.config.NodeSettings;
import moldau.broker.metadata.Format;
import moldau.client.Event;
import moldau.client.Producer;
import moldau.client.Refused;
import moldau.client.TopicPartition;
import moldau.client.Unreachable;
import moldau.client.engine.admin.ClusterAdmin;
import moldau.client.net.Links;
import moldau.state.cluster.BrokerImage;
import moldau.wire.acl.AclOperation;
import moldau.wire.acl.AclPermission;
import moldau.wire.acl.PatternType;
import moldau.wire.acl.ResourceType;
import moldau.wire.message.CreateAclsRequest;
import moldau.wire.message.CreateAclsResponse;
import moldau.wire.message.CreateTopicsRequest;
import moldau.wire.message.CreateTopicsResponse;
import moldau.wire.message.MetadataRequest;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// ACLs apply to the real caller of the console and the schema registry, and a node needs only `ClusterAction`.
///
/// Both nodes authenticate as `node`. Node 1 is also the controller, and its console requires a password. Node 2 is
/// a broker whose console requires none. Callers use other loopback addresses: ACLs allow 127.0.0.2 and no other.
@Tag("long")
@Timeout(120)
@Tag("services")
@Tag("moldau.broker.access")
class CallerAclsTest {
    private static final String PLAIN = "org.apache.kafka.common.security.plain.PlainLoginModule required ";
    private static final String ALLOWED = "127.0.0.2";
    private static final String OTHER = "127.0.0.3";
    private static final String SCHEMA = "{\"schema\":\"\\\"int\\\"\"}";
    private static final Socket HELD = new Socket();

    @TempDir
    static Path dir;

    private static NodeServer first;
    private static NodeServer second;
    private static ClusterAdmin admin;

    private record Reply(int status, String head, String body) {}

    @BeforeAll
    @Timeout(120)
    static void start() throws Exception {
        // The system gives a bound port to nobody else who wants a free one, yet lets the node listen there.
        HELD.setReuseAddress(true);
        HELD.bind(null);
        String controller = "127.0.0.1:" + HELD.getLocalPort();
        String users = PLAIN + "username=node password=pw user_node=pw user_admin=pw user_ann=pw user_bob=pw;";
        var settings = new HashMap<>(Map.of("log.dirs", dir.resolve("1").toString(),
                "listeners", "NODES://127.0.0.1:0,CONTROLLER://" + controller,
                "listener.security.protocol.map", "NODES:SASL_PLAINTEXT,CONTROLLER:SASL_PLAINTEXT,OPEN:PLAINTEXT",
                "controller.quorum.bootstrap.servers", controller, "inter.broker.listener.name", "NODES",
                "sasl.enabled.mechanisms", "PLAIN", "sasl.mechanism.inter.broker.protocol", "PLAIN",
                "sasl.mechanism.controller.protocol", "PLAIN", "listener.name.nodes.plain.sasl.jaas.config", users,
                "listener.name.controller.plain.sasl.jaas.config", users));
        settings.putAll(Map.of("moldau.http.listeners", "http://127.0.0.1:0", "super.users", "User:admin",
                "authorizer.class.name", "org.apache.kafka.metadata.authorizer.StandardAuthorizer",
                "moldau.durability", "replicated", "broker.session.timeout.ms", "60000",
                "offsets.topic.num.partitions", "1"));
        first = NodeServer.startDevelopment(settings);
        admin = ClusterAdmin.open(as("admin"));
        grant(cluster("node", AclOperation.CLUSTER_ACTION), topics("ann", ALLOWED), topics("ANONYMOUS", ALLOWED),
                acl(ResourceType.TOPIC, "orders", "bob", "*", AclOperation.DESCRIBE));
        settings.putAll(Map.of("node.id", "2", "process.roles", "broker", "log.dirs", dir.resolve("2").toString(),
                "listeners", "NODES://127.0.0.1:0,OPEN://127.0.0.1:0"));
        NodeSettings broker = ((NodeSettings.Read.Good) NodeSettings.development(settings)).node();
        new NodeStorage(broker).format(first.node().clusterId(), Format.Quorum.None.ELSEWHERE, List.of(), false);
        second = NodeServer.start(broker);
        var onSecond = CreateTopicsRequest.Topic.DEFAULT.withName("orders").withNumPartitions(-1)
                .withReplicationFactor((short) -1)
                .withAssignments(List.of(new CreateTopicsRequest.Assignment(0, List.of(2))));
        admin.links().askAny(CreateTopicsRequest.DEFAULT.withTopics(List.of(onSecond)).withTimeoutMs(30_000),
                CreateTopicsResponse.class);
        try (Producer producer = Producer.open(as("admin"))) {
            for (int i = 0; i < 3; i++) producer.send(Event.of("orders", null, "paid".getBytes())).get();
        }
    }

    @AfterAll
    static void stop() throws IOException {
        HELD.close();
        admin.close();
        if (second != null) second.close();
        first.close();
    }

    private static Map<String, String> as(String user) {
        return new HashMap<>(Map.of("bootstrap.servers", first.bootstrapServers(), "sasl.mechanism", "PLAIN",
                "security.protocol", "SASL_PLAINTEXT",
                "sasl.jaas.config", PLAIN + "username=" + user + " password=pw;"));
    }

    private static CreateAclsRequest.Creation acl(
            ResourceType type, String name, String user, String host, AclOperation operation) {
        return new CreateAclsRequest.Creation(type.code(), name, PatternType.LITERAL.code(), "User:" + user, host,
                operation.code(), AclPermission.ALLOW.code());
    }

    private static CreateAclsRequest.Creation cluster(String user, AclOperation operation) {
        return acl(ResourceType.CLUSTER, ResourceType.CLUSTER_NAME, user, "*", operation);
    }

    private static CreateAclsRequest.Creation topics(String user, String host) {
        return acl(ResourceType.TOPIC, "*", user, host, AclOperation.ALL);
    }

    private static void grant(CreateAclsRequest.Creation... acls) {
        admin.links().askAny(new CreateAclsRequest(List.of(acls)), CreateAclsResponse.class).results()
                .forEach(each -> assertEquals(0, each.errorCode()));
    }

    private static void await(Callable<Boolean> holds) throws Exception {
        while (!holds.call()) Thread.sleep(50);
    }

    /// @param line the method and the path
    private static Reply http(NodeServer node, String from, String line, String body, String... headers)
            throws IOException {
        URI console = URI.create(node.consoleAddress().orElseThrow());
        try (var socket = new Socket(console.getHost(), console.getPort(), InetAddress.ofLiteral(from), 0)) {
            var request = new StringBuilder(line + " HTTP/1.0\r\nHost: 127.0.0.1\r\nContent-Type: application/json");
            for (String each : headers) request.append("\r\n").append(each);
            request.append("\r\nContent-Length: ").append(body.length()).append("\r\n\r\n").append(body);
            socket.getOutputStream().write(request.toString().getBytes(StandardCharsets.UTF_8));
            String[] parts = new String(socket.getInputStream().readAllBytes(), StandardCharsets.UTF_8)
                    .split("\r\n\r\n", 2);
            return new Reply(Integer.parseInt(parts[0].split(" ")[1]), parts[0], parts[1]);
        }
    }

    private static String token(NodeServer node) throws IOException {
        return "X-Moldau-Token: " + http(node, OTHER, "GET /api/token", "").body;
    }

    private static String logIn(String user, String from) throws IOException {
        Reply reply = http(first, from, "POST /api/login", "{\"user\":\"" + user + "\",\"password\":\"pw\"}",
                token(first));
        assertEquals(200, reply.status, reply.body);
        return "Cookie: " + reply.head.replaceAll("(?s).*Set-Cookie: ([^;]*).*", "$1");
    }

    @Test
    void theRegistryAuthorizesTheCallersAddress() throws IOException {
        String ann = "Authorization: Basic " + Base64.getEncoder().encodeToString("ann:pw".getBytes());
        // Node 2 has to create the topic of the registry through the controller, with ClusterAction only.
        for (NodeServer node : List.of(second, first)) {
            String register = "POST /subjects/orders-value/versions";
            assertEquals("{\"id\":1", http(node, ALLOWED, register, SCHEMA, ann).body.split(",")[0]);
            for (String from : List.of(OTHER, "127.0.0.1")) {
                assertEquals(403, http(node, from, register, SCHEMA, ann, "X-Forwarded-For: " + ALLOWED).status);
                assertEquals(403, http(node, from, "DELETE /subjects/orders-value", "", ann).status);
                assertEquals("[]", http(node, from, "GET /subjects", "", ann).body);
            }
        }
    }

    @Test
    void theControllerSeesTheAddressOfTheConsolesCaller() throws IOException {
        assertEquals(403, http(second, OTHER, "POST /api/topics", "{\"name\":\"no\"}", token(second)).status);
        assertEquals(200, http(second, ALLOWED, "POST /api/topics", "{\"name\":\"yes\"}", token(second)).status);
        assertFalse(http(second, OTHER, "GET /api/topics", "").body.contains("orders"));
    }

    @Test
    void anotherBrokerSeesItTooAndACookieStaysAtItsAddress() throws IOException {
        String records = "GET /api/topics/orders/records";
        String cookie = logIn("ann", ALLOWED);
        Reply allowed = http(first, ALLOWED, records, "", cookie);
        assertTrue(allowed.body.contains("paid"), allowed.toString());
        assertEquals(401, http(first, OTHER, records, "", cookie).status);
        assertFalse(http(first, OTHER, records, "", logIn("ann", OTHER)).body.contains("paid"));
    }

    @Test
    void quotasAndGroupsAreSeenAndChangedWithTheCallersAcls() throws IOException {
        String ann = logIn("ann", ALLOWED);
        String quota = "{\"entity\":{\"user\":\"ann\"},\"set\":{\"producer_byte_rate\":\"1\"}}";

        assertTrue(http(first, ALLOWED, "GET /api/quotas", "", ann).body.startsWith("{\"denied\""));
        assertEquals(403, http(first, ALLOWED, "POST /api/quotas", quota, ann, token(first)).status);
        assertEquals(403, http(first, ALLOWED, "POST /api/groups/billing/delete", "{}", ann, token(first)).status);
    }

    @Test
    void aStreamBelongsToItsCallerAndEndsWithTheLogin() throws IOException {
        String bob = logIn("bob", "127.0.0.1");
        var asked = URI.create(first.consoleAddress().orElseThrow() + "/api/stream").toURL().openConnection();
        asked.setRequestProperty("Cookie", bob.substring("Cookie: ".length()));
        try (var stream = new BufferedReader(new InputStreamReader(asked.getInputStream(), StandardCharsets.UTF_8))) {
            var data = stream.lines().filter(each -> each.startsWith("data: ")).iterator();
            String follow = "POST /api/stream/" + data.next().split("\"")[1] + "/a/topics/orders/news?from=0:0";

            assertEquals(410, http(first, ALLOWED, follow, "{}", logIn("ann", ALLOWED), token(first)).status);
            assertEquals(200, http(first, "127.0.0.1", follow, "{}", bob, token(first)).status);
            // Bob may describe the topic, but not read it.
            for (String event = data.next(); !event.contains("\"status\":403"); event = data.next()) {
                assertFalse(event.contains("paid"), event);
            }
            http(first, "127.0.0.1", "POST /api/logout", "{}", bob, token(first));
            assertFalse(data.hasNext());
        }
    }

    @Test
    void anOrdinaryClientCannotClaimAnAddressOrTheNodesPermissions() {
        BrokerImage issuer = first.node().vitals().image().broker(1);
        String forOther = NodePass.forCaller(issuer, OTHER);
        for (String forged : List.of(forOther.replace(OTHER, ALLOWED), forOther.replace(OTHER, "self"),
                "2" + forOther.substring(1), "9999999999 self 00", ALLOWED)) {
            try (ClusterAdmin client = presenting("ann", forged)) {
                Links links = client.links();
                assertThrows(Unreachable.class,
                        () -> links.await(links.ask(links.bootstrap().getFirst(), MetadataRequest.DEFAULT)), forged);
            }
        }
        try (ClusterAdmin withoutClusterAction = presenting("ann", NodePass.forSelf(issuer));
                ClusterAdmin withoutPass = ClusterAdmin.open(as("node")); ClusterAdmin node = presenting("node",
                        NodePass.forSelf(issuer))) {
            assertThrows(Refused.class, () -> withoutClusterAction.topics().find("orders"));
            assertThrows(Refused.class, () -> withoutPass.topics().find("orders"));
            assertEquals("orders", node.topics().find("orders").name());
            assertThrows(Refused.class, () -> node.topics().delete("orders"));
            assertNull(node.topics().find("missing"));
        }
    }

    private static ClusterAdmin presenting(String user, String pass) {
        Map<String, String> settings = as(user);
        settings.put(Links.NODE_PASS, pass);
        return ClusterAdmin.open(settings);
    }

    @Test
    void aNodeWithOnlyClusterActionReportsConsumerLag() throws Exception {
        admin.groupOffsets().commit("billing", Map.of(new TopicPartition("orders", 0), 1L));
        String tags = "{consumergroup=\"billing\",topic=\"orders\",partition=\"0\"} ";
        await(() -> {
            String metrics = metrics(first) + metrics(second);
            return Stream.of("lag" + tags + "2", "lag_seconds" + tags)
                    .allMatch(each -> metrics.contains("kafka_consumergroup_" + each));
        });
    }

    private static String metrics(NodeServer server) throws Exception {
        String token = MetricsAccess.tokenFile(server.node().settings()).read();
        return http(server, OTHER, "GET /metrics", "", "Authorization: Bearer " + token).body;
    }

    @Test
    void aStrangerGetsTheStatusOfProbesAndNoNames() throws Exception {
        for (NodeServer each : List.of(first, second)) {
            assertEquals(401, http(each, OTHER, "GET /metrics", "").status);
            assertEquals(401, http(each, OTHER, "GET /metrics", "", "Authorization: Bearer guessed").status);
            assertEquals(200, http(each, OTHER, "GET /live", "").status);
            String verdict = http(each, OTHER, "GET /may-stop", "").body;
            assertTrue(verdict.matches("may (not )?stop\n"), verdict);
        }
    }

    @Test
    void whatTheNodeKnowsByItselfNeedsDescribeOnTheCluster() throws Exception {
        String bob = logIn("bob", OTHER);
        assertEquals(403, http(first, OTHER, "GET /api/history", "", bob).status);
        assertEquals(403, http(first, OTHER, "GET /api/history?topic=orders", "", bob).status);
        for (String path : List.of("/api/history/all", "/api/pulse")) {
            assertTrue(http(first, OTHER, "GET " + path, "", bob).body.startsWith("{\"denied\""), path);
        }
        String summary = http(first, OTHER, "GET /api/summary", "", bob).body;
        assertTrue(summary.endsWith("\"warnings\":[]}") && !summary.contains("\"node\":"), summary);

        grant(cluster("bob", AclOperation.DESCRIBE));
        await(() -> http(first, OTHER, "GET /api/history", "", bob).status == 200);
        assertTrue(http(first, OTHER, "GET /api/pulse", "", bob).body.startsWith("{\"node\":1"));
        assertTrue(http(first, OTHER, "GET /api/summary", "", bob).body.contains("\"node\":1"));
    }
}
