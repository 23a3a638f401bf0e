package moldau.trials.security;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.net.CookieManager;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyStore;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManagerFactory;
import moldau.base.tls.Authority.Spec;
import moldau.client.Event;
import moldau.client.Producer;
import moldau.client.TopicPartition;
import moldau.client.engine.admin.ClusterAdmin;
import moldau.client.engine.admin.TopicSpec;
import moldau.trials.kit.Await;
import moldau.trials.kit.FreePort;
import moldau.trials.kit.NodeProcess;
import moldau.trials.node.Browser;
import moldau.wire.acl.AclOperation;
import moldau.wire.acl.AclPermission;
import moldau.wire.acl.PatternType;
import moldau.wire.acl.ResourceType;
import moldau.wire.message.CreateAclsRequest;
import moldau.wire.message.CreateAclsResponse;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// The console of a node that is reached by TLS and a password only: who looks at it has their own rights there,
/// and who watches over the node needs none.
@Timeout(180)
@Tag("long")
@Tag("services")
class ConsoleLogInTest {
    private static final String PASSWORD = "of \"admin\"";
    private static final String MODULE = "org.apache.kafka.common.security.plain.PlainLoginModule required ";

    @TempDir
    static Path home;

    private static Pems pems;
    private static NodeProcess node;
    private static String pages;
    private static String schemas;
    private static Map<String, String> asNode;

    @BeforeAll
    @Timeout(180)
    static void start() throws Exception {
        pems = Pems.in(home, "Console CA");
        pages = "https://127.0.0.1:" + FreePort.next();
        schemas = "https://127.0.0.1:" + FreePort.next();
        int controllers = FreePort.next();
        String brokers = "127.0.0.1:" + FreePort.next();
        String users = MODULE + "username=\"node\" password=\"n\" user_node=\"n\" user_bob=\"b\" user_ann=\"a\""
                + " user_eve=\"e\" user_admin=\""
                + PASSWORD.replace("\"", "\\\\\"") + "\";";
        var lines = new ArrayList<>(List.of(
                "listeners=SASL_SSL://" + brokers + ",CONTROLLER://127.0.0.1:" + controllers,
                "controller.quorum.bootstrap.servers=127.0.0.1:" + controllers,
                "listener.security.protocol.map=CONTROLLER:PLAINTEXT,SASL_SSL:SASL_SSL",
                "security.inter.broker.protocol=SASL_SSL",
                "sasl.mechanism.inter.broker.protocol=PLAIN",
                "sasl.enabled.mechanisms=SCRAM-SHA-512,PLAIN",
                "listener.name.sasl_ssl.plain.sasl.jaas.config=" + users,
                "authorizer.class.name=org.apache.kafka.metadata.authorizer.StandardAuthorizer",
                "super.users=User:node;User:admin;User:ANONYMOUS",
                "connection.failed.authentication.delay.ms=10",
                "moldau.metrics.token.file=" + home.resolve("scraper.token"),
                "moldau.registry.listeners=" + schemas,
                "moldau.http.listeners=" + pages));
        lines.addAll(Pems.lines(pems.identity(Spec.of("CN=node", "127.0.0.1"))));
        node = NodeProcess.in(home).start(lines.toArray(String[]::new));
        var settings = new HashMap<>(pems.trust());
        settings.putAll(Map.of("bootstrap.servers", brokers, "security.protocol", "SASL_SSL", "sasl.mechanism", "PLAIN",
                "sasl.jaas.config", MODULE + "username=\"node\" password=\"n\";"));
        asNode = settings;
        try (ClusterAdmin admin = ClusterAdmin.open(settings)) {
            admin.topics().create(new TopicSpec("orders", 1, (short) 1, Map.of()), false);
            admin.topics().create(new TopicSpec("sales", 1, (short) 1, Map.of()), false);
            try (Producer producer = Producer.open(settings)) {
                producer.send(Event.of("orders", null, "paid by nobody".getBytes()));
                producer.flush();
            }
            admin.links().askAny(new CreateAclsRequest(List.of(new CreateAclsRequest.Creation(ResourceType.TOPIC.code(),
                    "sales", PatternType.LITERAL.code(), "User:ann", "*", AclOperation.WRITE.code(),
                    AclPermission.ALLOW.code()))), CreateAclsResponse.class);
            admin.groupOffsets().commit("readers", Map.of(new TopicPartition("orders", 0), 1L));
        }
    }

    @AfterAll
    static void stop() throws IOException {
        try {
            String said = node.text();
            assertEquals(List.of(), node.latestErrors());
            assertFalse(said.contains(PASSWORD), "a password is in the log");
        } finally {
            node.close();
        }
    }

    /// A browser of somebody's own.
    private static final class Visitor implements AutoCloseable {
        private final HttpClient http;
        private final String token;

        Visitor() throws Exception {
            var trusted = KeyStore.getInstance("PKCS12");
            trusted.load(null, null);
            trusted.setCertificateEntry("ca", pems.authority().certificate());
            var factory = TrustManagerFactory.getInstance("PKIX");
            factory.init(trusted);
            SSLContext context = SSLContext.getInstance("TLS");
            context.init(null, factory.getTrustManagers(), null);
            http = HttpClient.newBuilder().sslContext(context).cookieHandler(new CookieManager()).build();
            token = get("/api/token").body();
        }

        HttpResponse<String> get(String path) throws Exception {
            return http.send(HttpRequest.newBuilder(URI.create(pages + path)).build(), BodyHandlers.ofString());
        }

        /// Asks until the answer contains a text, because the console's view of the topics follows with a delay.
        String await(String path, String expected) throws Exception {
            String body = get(path).body();
            for (; !body.contains(expected); body = get(path).body()) Thread.sleep(100);
            return body;
        }

        HttpResponse<String> post(String path, String origin, String body) throws Exception {
            return http.send(HttpRequest.newBuilder(URI.create(pages + path)).header("Origin", origin)
                    .header("Content-Type", "application/json").header("X-Moldau-Token", token)
                    .POST(HttpRequest.BodyPublishers.ofString(body)).build(), BodyHandlers.ofString());
        }

        /// As a program asks the schema registry.
        ///
        /// @param who `user:password`
        HttpResponse<String> call(String who, String method, String path, String body) throws Exception {
            return http.send(HttpRequest.newBuilder(URI.create(pages).resolve(path))
                    .header("Authorization", "Basic " + Base64.getEncoder().encodeToString(who.getBytes()))
                    .method(method, HttpRequest.BodyPublishers.ofString(body)).build(), BodyHandlers.ofString());
        }

        HttpResponse<String> logIn(String user, String password) throws Exception {
            return post("/api/login", pages, "{\"user\":\"" + user + "\",\"password\":\""
                    + password.replace("\"", "\\\"") + "\"}");
        }

        @Override
        public void close() {
            http.close();
        }
    }

    /// The first connector is further back in the status topic than the console's first range reaches.
    @Test
    void connectorsAreShownOnlyToWhoMayReadTheStatusTopic() throws Exception {
        String topic = "etl-connect-status";
        try (ClusterAdmin admin = ClusterAdmin.open(asNode); Producer producer = Producer.open(asNode)) {
            admin.topics().create(new TopicSpec(topic, 1, (short) 1, Map.of()), false);
            for (int i = 0; i <= 2_100; i++) {
                producer.send(Event.of(topic, ("status-connector-" + (i == 0 ? "first" : "busy")).getBytes(),
                        ("{\"state\":\"FAILED\",\"worker_id\":\"w:1\",\"trace\":\"t" + i + "\"}").getBytes()));
            }
            producer.flush();
            admin.links().askAny(new CreateAclsRequest(List.of(new CreateAclsRequest.Creation(ResourceType.TOPIC.code(),
                    topic, PatternType.LITERAL.code(), "User:eve", "*", AclOperation.DESCRIBE.code(),
                    AclPermission.ALLOW.code()))), CreateAclsResponse.class);
        }
        try (var bob = new Visitor(); var eve = new Visitor(); var admin = new Visitor()) {
            bob.logIn("bob", "b");
            eve.logIn("eve", "e");
            admin.logIn("admin", PASSWORD);

            String all = admin.await("/api/connectors", "\"isWhole\":true");
            assertTrue(all.contains("\"t0\"") && all.contains("\"t2100\""), all);
            admin.await("/api/connectors", "\"presence\":\"down\"");
            assertFalse(eve.await("/api/connectors", "\"denied\"").contains("busy"));
            assertFalse(bob.get("/api/connectors?topic=" + topic).body().contains(topic));
        }
    }

    @Test
    void everybodyHasTheirOwnRightsAndNobodyHasNone() throws Exception {
        try (var nobody = new Visitor(); var bob = new Visitor(); var admin = new Visitor()) {
            assertEquals(401, nobody.get("/api/topics").statusCode());
            assertEquals(401, nobody.post("/api/topics", pages, "{\"name\":\"x\"}").statusCode());
            assertEquals("login?to=topics%3Fq%3Da", nobody.get("/topics?q=a").headers().firstValue("Location").get());
            assertEquals(403, nobody.logIn("admin", "b").statusCode());
            assertEquals(401, nobody.get("/api/topics").statusCode());

            assertEquals(200, bob.logIn("bob", "b").statusCode());
            assertFalse(bob.get("/api/topics").body().contains("orders"));
            HttpResponse<String> hidden = bob.get("/api/history?topic=orders");
            assertEquals(404, hidden.statusCode(), hidden.body());
            assertEquals(404, bob.get("/api/history?group=readers").statusCode());
            assertTrue(bob.get("/api/history/all").body().endsWith("\"topics\":[],\"groups\":[]}"));
            assertEquals(403, bob.post("/api/topics", pages, "{\"name\":\"x\"}").statusCode());
            for (String each : List.of("users", "settings", "topics/orders/settings", "topics/orders/partitions",
                    "groups/readers/settings", "moves", "moves/cancel", "moves/elect", "transactions/abort")) {
                assertEquals(403, bob.post("/api/" + each, pages, """
                        {"name": "eve", "password": "e", "set": {"a": "1"}, "count": 2, "what": "balance",
                         "topic": "orders", "partition": 0}""").statusCode(), each);
            }
            assertTrue(bob.get("/api/access").body().startsWith("{\"denied\""));

            assertEquals(200, admin.logIn("admin", PASSWORD).statusCode());
            assertTrue(admin.get("/api/topics").body().contains("orders"));
            assertEquals(200, admin.get("/api/history?topic=orders").statusCode());
            assertEquals(400, admin.get("/api/history?from=9&to=8").statusCode());
            assertEquals(403, admin.post("/api/topics", "https://other.example", "{\"name\":\"x\"}").statusCode());
            assertEquals(200, admin.post("/api/topics", pages, "{\"name\":\"x\"}").statusCode());
            assertTrue(admin.get("/api/topics").body().contains("\"x\""));
            assertEquals(200, admin.post("/api/logout", pages, "{}").statusCode());
            assertEquals(401, admin.get("/api/topics").statusCode());
        }
    }

    /// The certificate of the test expires tomorrow, which the node reports within ten seconds.
    @Test
    void warningsAboutTheNodeNeedDescribeOnTheCluster() throws Exception {
        try (var bob = new Visitor(); var admin = new Visitor()) {
            bob.logIn("bob", "b");
            admin.logIn("admin", PASSWORD);
            while (!admin.get("/api/summary").body().contains("certificate-ends")) Thread.sleep(100);
            assertTrue(bob.get("/api/summary").body().endsWith("\"warnings\":[]}"));
        }
    }

    @Test
    void whoWritesATopicRegistersItsSchemasAndNoOthers() throws Exception {
        String admin = "admin:" + PASSWORD;
        String schema = "{\"schema\":\"\\\"int\\\"\"}";
        try (var program = new Visitor()) {
            assertEquals(401, program.get("/subjects").statusCode());
            assertEquals(401, program.call("ann:b", "GET", "/subjects", "").statusCode());
            assertEquals("{\"id\":1", program.call("ann:a", "POST", "/subjects/sales-value/versions", schema).body()
                    .split(",")[0]);
            assertEquals("{\"id\":2", program.call(admin, "POST", "/subjects/orders-value/versions",
                    schema.replace("int", "long")).body().split(",")[0]);

            assertEquals("[\"sales-value\"]", program.call("ann:a", "GET", "/subjects", "").body());
            assertEquals(200, program.call("ann:a", "GET", "/schemas/ids/1", "").statusCode());
            for (String line : List.of("GET /schemas/ids/2", "GET /subjects/orders-value/versions/1",
                    "GET /apis/registry/v3/ids/contentIds/2", "POST /subjects/orders-value/versions",
                    "DELETE /subjects/sales-value", "DELETE /config")) {
                assertEquals(403, program.call("ann:a", line.split(" ")[0], line.split(" ")[1], schema).statusCode(),
                        line);
            }
            assertEquals(403, program.call("ann:a", "PUT", "/config/sales-value", "{\"compatibility\":\"NONE\"}")
                    .statusCode());
            assertEquals("[]", program.call("bob:b", "GET", "/schemas", "").body());
            assertEquals("[\"sales-value\"]", program.call("ann:a", "GET", schemas + "/subjects", "").body());
            assertEquals(401, program.call("ann:b", "GET", schemas + "/subjects", "").statusCode());
            assertEquals(404, program.call("ann:a", "GET", "/associations/resources/-/sales", "").statusCode());
            importsAreRegisteredByWhoWritesATopic(program, admin);
        }
    }

    private static void importsAreRegisteredByWhoWritesATopic(Visitor program, String admin) throws Exception {
        String file = "/subjects/shop%2Fmoney.proto";
        String money = "{\"schemaType\":\"PROTOBUF\",\"schema\":\"message Money {%s}\"}";
        String first = money.formatted("");
        String second = money.formatted("optional int32 a = 1;");
        String sale = """
                {"schemaType":"PROTOBUF","schema":"import 'shop/money.proto'; message Sale {}",
                 "references":[{"name":"shop/money.proto","subject":"shop/money.proto","version":1}]}""";
        assertEquals(403, program.call("bob:b", "POST", file + "/versions", first).statusCode());
        assertEquals(200, program.call("ann:a", "POST", file + "/versions", first).statusCode());
        assertEquals(200, program.call("ann:a", "POST", file, first).statusCode());
        assertEquals(403, program.call("ann:a", "POST", file + "/versions", second).statusCode(), "it may be anyone's");
        assertEquals(200, program.call("ann:a", "POST", "/subjects/sales-key/versions", sale).statusCode());
        assertEquals(200, program.call("ann:a", "POST", file + "/versions", second).statusCode());
        assertEquals(200, program.call(admin, "POST", "/subjects/orders-key/versions", sale).statusCode());
        assertEquals(403, program.call("ann:a", "POST", file + "/versions", second.replace("a =", "b =")).statusCode());

        String hidden = "/subjects/shop%2Fwage.proto";
        String wage = first.replace("Money", "Wage");
        String copy = sale.replace("money", "wage");
        assertEquals(200, program.call(admin, "POST", hidden + "/versions", wage).statusCode());
        assertEquals(404, program.call("ann:a", "POST", hidden, first).statusCode());
        assertEquals(403, program.call("ann:a", "POST", "/subjects/own.proto/versions", copy).statusCode());
        assertEquals(403, program.call("ann:a", "GET", hidden + "/versions/1", "").statusCode());
        assertEquals(200, program.call("ann:a", "POST", hidden, wage).statusCode());
        assertEquals(200, program.call("ann:a", "POST", "/subjects/own.proto/versions", copy).statusCode());
    }

    @Test
    @Tag("browser")
    void aBrowserIsLedToTheLogInAndBack() throws Exception {
        Browser.walk(home, "console.mjs", pages, "orders", "readers", "paid by nobody", "admin", PASSWORD);
    }

    @Test
    void probesNeedNoPasswordAndMetricsNeedTheirToken() throws Exception {
        try (var watcher = new Visitor()) {
            assertEquals("well\n", watcher.get("/health").body());
            assertEquals(401, watcher.get("/metrics").statusCode());
            var scrape = HttpRequest.newBuilder(URI.create(pages + "/metrics"))
                    .header("Authorization", "Bearer " + Files.readString(home.resolve("scraper.token")).strip());
            // The lag is left out of an answer for which it comes too late.
            String lag = "kafka_consumergroup_lag{consumergroup=\"readers\",topic=\"orders\",";
            while (!watcher.http.send(scrape.build(), BodyHandlers.ofString()).body().contains(lag)) Await.pause();

            Files.writeString(home.resolve("scraper.token"), "another\r\n");
            assertEquals(401, watcher.http.send(scrape.build(), BodyHandlers.discarding()).statusCode());
            scrape.setHeader("Authorization", "Bearer another");
            assertEquals(200, watcher.http.send(scrape.build(), BodyHandlers.discarding()).statusCode());
        }
    }
}
