package moldau.trials.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import moldau.client.Event;
import moldau.client.engine.admin.AdminConfigs;
import moldau.console.StandaloneConsole;
import moldau.console.StandaloneConsole.Mode;
import moldau.console.api.Apis;
import moldau.http.CallerClients;
import moldau.records.subject.SchemaDefinition;
import moldau.registry.rest.RemoteRegistry;
import moldau.server.Server;
import moldau.trials.kit.TestNode;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Whom the console of `moldau console` serves, and what it lets them change.
@Tag("long")
@Tag("services")
class StandaloneConsoleTest {
    private static final String ONLY_READS =
            "POST /api/(stream/.*|topics/\\{topic}/(search|export|news|chart|.*preview))";

    private static Server node;

    @BeforeAll
    static void start(@TempDir Path home) {
        node = Server.startDevelopment(Map.of("listeners", "PLAINTEXT://127.0.0.1:0,CONTROLLER://127.0.0.1:0",
                "log.dirs", home.toString(), "moldau.http.listeners", "http://127.0.0.1:0",
                "moldau.durability", "replicated", "offsets.topic.num.partitions", "1"));
    }

    @AfterAll
    static void stop() {
        node.close();
    }

    private static StandaloneConsole console(CallerClients clients, Mode mode) throws Exception {
        return new StandaloneConsole(clients, new StandaloneConsole.Setup(0, false, mode, List.of(), List.of()));
    }

    @Test
    void readOnlyRefusesEveryChange() throws Exception {
        try (var clients = new CallerClients(node.bootstrapServers()); var console = console(clients, Mode.READ_ONLY)) {
            var page = new ConsoleCaller(console.link());
            List<String> changes = Apis.standalone(clients, Map.of()).lines().stream()
                    .filter(each -> !each.startsWith("GET") && !each.matches(ONLY_READS)).toList();

            assertTrue(changes.size() > 20, changes::toString);
            for (String each : changes) {
                String path = each.substring("POST ".length()).replaceAll("\\{\\w+}", "x");
                assertTrue(page.post(403, path, "{'dry':true}").contains("--read-only"), each);
            }
            assertTrue(page.get(200, "/api/here").contains("\"isOtherKafka\":false"));
        }
    }

    @Test
    void withCredentialsOnlyItsOwnPagesWithTheKeyAreServed() throws Exception {
        String registry = node.consoleAddress().orElseThrow().replace("://", "://ann:sesame@");
        try (var clients = new CallerClients(node.bootstrapServers()).withRegistry(() -> new RemoteRegistry(registry));
                var console = console(clients, Mode.READ_WRITE)) {
            var stranger = new ConsoleCaller(console.link());
            stranger.get(403, "/api/topics");
            stranger.with("X-Moldau-Key", "wrong").get(403, "/api/topics");
            stranger.with("Authorization", "Bearer wrong").post(403, "/api/topics", "{'name':'foreign'}");
            ConsoleCaller owner = stranger.with("X-Moldau-Key", stranger.console().getFragment().replace("key=", ""));
            assertFalse(owner.get(200, "/").contains("Set-Cookie"));

            owner.with("Host", "rebound.test").get(403, "/api/topics");
            owner.with("Sec-Fetch-Site", "same-site").get(403, "/api/topics");
            owner.with("Origin", "http://127.0.0.1:1").post(403, "/api/topics", "{'name':'foreign'}");
            owner.post(200, "/api/subject", "{'name':'totals','schema':'\\'int\\''}");

            assertFalse(owner.get(200, "/api/topics").contains("foreign"));
            assertTrue(owner.get(200, "/api/here").contains("\"registry\":\"" + node.consoleAddress().orElseThrow()));
            assertEquals(List.of(1), clients.schemas().versions("totals", false));
        }
    }

    @Test
    void aTopicThatGetsItsThirdReplicaGetsAMinimumOfTwo(@TempDir Path home) throws Exception {
        try (var first = TestNode.alone(home, Map.of("default.replication.factor", "1"));
                var clients = new CallerClients(first.bootstrap()); var console = console(clients, Mode.READ_WRITE)) {
            var page = new ConsoleCaller(console.link());
            page.post(200, "/api/topics", "{'name':'early','partitions':1}");
            try (var _ = first.anotherBroker(2, home.resolve("2")); var _ = first.anotherBroker(3, home.resolve("3"))) {
                page.await("/api/summary", "\"brokers\":3");
                String plan = page.post(200, "/api/moves", "{'what':'balance','replicas':3,'dry':true}");

                page.post(200, "/api/moves", "{'what':'balance','replicas':3," + seen(plan) + "}");

                ConsoleOfTwo.await("2", () -> clients.admin().configs()
                        .of(AdminConfigs.TOPIC, "early", List.of("min.insync.replicas")).getFirst().value());
            }
        }
    }

    /// The field by which a change names its preview.
    private static String seen(String preview) {
        return preview.replaceAll("(?s).*(\"seen\":\"[^\"]*\").*", "$1");
    }

    @Test
    void aShiftIsRefusedOnceTheOffsetsDifferFromItsPreview() throws Exception {
        try (var clients = new CallerClients(node.bootstrapServers());
                var console = console(clients, Mode.READ_WRITE)) {
            var page = new ConsoleCaller(console.link());
            String path = "/api/groups/billing/reset";
            page.post(200, "/api/topics", "{'name':'orders'}");
            for (int i = 0; i < 3; i++) page.post(200, "/api/topics/orders/records", "{'value':'x','partition':0}");
            page.post(200, path, "{'topic':'orders','partition':0,'to':'start'}");
            String seen = seen(page.post(200, path, "{'to':'by','by':1,'dry':true}"));

            page.post(200, path, "{'to':'by','by':1," + seen + "}");
            page.post(409, path, "{'to':'by','by':1," + seen + "}");

            assertTrue(page.get(200, "/api/groups/billing").contains("\"at\":\"1\""));
        }
    }

    @Test
    void decodingDoesNotAskTheClusterForEachSchema() throws Exception {
        int schemas = 30;
        try (var clients = new CallerClients(node.bootstrapServers());
                var console = console(clients, Mode.READ_WRITE)) {
            var page = new ConsoleCaller(console.link());
            page.post(200, "/api/topics", "{'name':'varied','partitions':1}");
            for (int i = 0; i < schemas; i++) {
                String text = "{'type':'record','name':'R','fields':[{'name':'f" + i + "','type':'int','default':0}]}";
                var schema = new SchemaDefinition("AVRO", text.replace('\'', '"'), List.of(), null, null);
                int id = clients.schemas().register("varied-value", schema, false, Map.of()).id();
                clients.producer().send(Event.of("varied", null, ByteBuffer.allocate(6).putInt(1, id).array())).get();
            }
            long before = clients.admin().links().tally().requests();

            String records = page.get(200, "/api/topics/varied/records");

            long requests = clients.admin().links().tally().requests() - before;
            assertTrue(records.contains("f17") && records.contains("f29"), records);
            assertTrue(requests < schemas, requests + " requests");
        }
    }
}
