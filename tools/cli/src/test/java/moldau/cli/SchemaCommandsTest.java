package moldau.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicBoolean;
import moldau.base.failure.Exit;
import moldau.registry.rest.RegistryClient;
import moldau.registry.rest.RemoteRegistry;
import moldau.registry.rest.RestRequest;
import moldau.registry.rest.RestResponse;
import moldau.server.Server;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// Schemas are registered, and records written, read and searched by them. Single quotes stand for double ones.
@Timeout(120)
class SchemaCommandsTest {
    private static final String ORDER = """
            {'type': 'record', 'name': 'Order', 'doc': 'Grüße',
             'fields': [{'name': 'total', 'type': ['null', 'int']}]}
            """;

    @TempDir
    static Path folder;

    private static Server server;

    @BeforeAll
    static void start() {
        server = Server.startDevelopment(Map.of("listeners", "PLAINTEXT://127.0.0.1:0,CONTROLLER://127.0.0.1:0",
                "log.dirs", folder.resolve("data").toString(), "moldau.http.listeners", "http://127.0.0.1:0",
                "moldau.durability", "replicated", "offsets.topic.num.partitions", "1", "num.partitions", "1",
                "auto.create.topics.enable", "true"));
    }

    @AfterAll
    static void stop() {
        server.close();
    }

    private static Said say(String input, String line, String... more) {
        var words = new ArrayList<>(List.of((line + " -b " + server.bootstrapServers()).split(" ")));
        words.addAll(List.of(more));
        return Said.of(input.replace('\'', '"'), words);
    }

    private static String ok(String input, String line, String... more) {
        Said said = say(input, line, more);
        assertEquals(Exit.OK, said.exit(), said.err());
        return said.out().replace('"', '\'');
    }

    private static void assertFails(int exit, String complaint, Said said) {
        assertEquals(exit, said.exit(), said.toString());
        assertTrue((said.out() + said.err()).contains(complaint), said.toString());
    }

    @Test
    void avroGoesInAndComesOutAsJson() throws IOException {
        String added = ok(ORDER, "schema add orders-value -");
        Path windows = Files.writeString(folder.resolve("order.avsc"),
                "\uFEFF" + ORDER.replace('\'', '"').replace("\n", "\r\n"));
        assertEquals(added, ok("", "schema add orders-value " + windows));
        ok("'string'", "schema add orders-key -");
        ok("a {'total':7}\nb {'total':700}\nc {}\n", "produce orders --encode --key-schema orders-key", "-f",
                "%k %v\\n");
        String read = "consume orders --from-beginning --exit";
        String at = server.consoleAddress().orElseThrow();

        assertTrue(ok("", read + " -n 1 -f %v{hex}").matches("00\\p{XDigit}{8}020e"), "nothing is decoded unasked");
        assertEquals("{'total':7}\n{'total':700}\n{'total':null}\n", ok("", read + " --decode"));
        assertEquals("b", ok("", read + " --decode -n 1 -f %k --registry " + at, "--where", "value.total > 100"));
        String lines = ok("", read + " --decode -o json");
        assertTrue(lines.contains("'key':'a','value':{'total':7}}"), lines);
        ok(lines, "produce copy --json --schema orders-value@1 --key-schema orders-key");
        assertEquals(ok("", read + " -f %k{hex}%v{hex}"),
                ok("", "consume copy --from-beginning --exit -f %k{hex}%v{hex}"));
        try (var page = URI.create(at + "/api/topics/orders/records?where=value.total%3E100").toURL().openStream()) {
            String shown = new String(page.readAllBytes(), StandardCharsets.UTF_8);
            assertTrue(shown.contains("\"key\":\"b\",\"value\":\"{\\\"total\\\":700}\"") && !shown.contains("\"a\""),
                    shown);
        }

        assertFails(Exit.FAILED, "line 2, the value: total must be int",
                say("{}\n{'total':'x'}", "produce copy --schema orders-value"));
        assertFails(Exit.NOT_FOUND, "subject 'other-value' was not found", say("{}", "produce other --encode"));
        String breaking = ORDER.replace("'total'", "'sum'");
        assertFails(Exit.FAILED, "'sum' is missing from the writer's schema and has no default",
                say(breaking, "schema check orders-value -"));
        assertEquals("orders-value: compatibility NONE, mode READWRITE\n",
                ok("", "schema config orders-value --compatibility none"));
        assertTrue(ok(breaking, "schema add orders-value - --registry "
                + at).startsWith("orders-value: version 2, id "));
        ok("", "schema delete orders-value --version 1 --yes");
        assertTrue(ok("", "schema ls orders-value --deleted").contains("AVRO (deleted)"));
        assertEquals("{'total':7}\n", ok("", read + " --decode -n 1"));
    }

    @Test
    void anEmptyVariableDoesNotStandForAllSubjects() {
        assertFails(Exit.USAGE, "the subject name is empty", say("", "schema config --compatibility full", ""));
        assertEquals("all subjects: compatibility BACKWARD, mode READWRITE\n", ok("", "schema config"));
    }

    /// The JDK sends a request again if its connection ends without a response, and so do load balancers.
    @Test
    void aDeletionOfTheLatestVersionThatIsSentTwiceDeletesOne() throws IOException {
        for (String type : List.of("'int'", "'long'", "['long','null']")) ok(type, "schema add twice -");
        var registry = new RemoteRegistry(server.consoleAddress().orElseThrow());
        var responseIsLost = new AtomicBoolean();
        HttpServer balancer = HttpServer.create(new InetSocketAddress("127.0.0.1", 0), 0);
        balancer.createContext("/", exchange -> {
            try (exchange) {
                String method = exchange.getRequestMethod();
                RestResponse response =
                        registry.ask(new RestRequest(method, exchange.getRequestURI().toString(), _ -> null, ""));
                if (method.equals("DELETE") && responseIsLost.getAndSet(false)) return;
                exchange.sendResponseHeaders(response.status(), 0);
                exchange.getResponseBody().write(response.body().getBytes(StandardCharsets.UTF_8));
            }
        });
        balancer.start();
        try {
            String delete = "schema delete twice --version latest --yes --registry http://127.0.0.1:"
                    + balancer.getAddress().getPort();
            responseIsLost.set(true);
            say("", delete);
            assertEquals(List.of(1, 2), new RegistryClient(registry).versions("twice", false));

            assertEquals("twice: deleted softly, versions [2]\n", ok("", delete));
            responseIsLost.set(true);
            say("", delete + " --permanent");
            assertEquals(List.of(1, 2), new RegistryClient(registry).versions("twice", true));
        } finally {
            balancer.stop(0);
        }
    }

    @Test
    void protobufWithAnImportIsSearchedByItsLongNumbers() {
        ok("syntax = 'proto3'; message Price { int64 cents = 1; }", "schema add price -");
        ok("syntax = 'proto3'; import 'price.proto'; message Sale { Price price = 1; }",
                "schema add sales-value - --ref price.proto=price");
        ok("{'price':{'cents':99}}\n{'price':{'cents':1000}}", "produce sales --encode");
        assertEquals("{'price':{'cents':1000}}\n",
                ok("", "consume sales --from-beginning --exit --decode --where value.price.cents>100"));
    }

    @Test
    void whatNeedsNoSchemaIsReadAndWhatHasNoneStaysAsItIs() {
        ok("{'a':[1,2.5,null]}", "produce mixed --pack cbor");
        ok("{'a':'b'}", "produce mixed --pack msgpack");
        ok("7465787420\n000000270f41\n", "produce mixed", "-f", "%v{hex}\\n");
        String read = "consume mixed --from-beginning --exit";
        assertEquals("81a161a162", ok("", "consume mixed -o 1 -n 1 -f %v{hex}"));
        Said said = say("", read + " --decode");
        assertEquals("{\"a\":[1,2.5,null]}\n{\"a\":\"b\"}\ntext \n\0\0\0'\u000fA\n", said.out());
        assertTrue(said.err().contains("offset 3 of mixed-0 cannot be decoded and is printed unchanged: schema 9999"
                + " was not found"), said.err());

        String elsewhere = " --registry " + server.consoleAddress().orElseThrow() + "/nothing";
        assertFails(Exit.FAILED, "not come from a schema registry", say("", read + " --decode -g readers" + elsewhere));
        assertEquals("3", ok("", read + " -g readers -f %o"), "a group loses nothing by a registry that fails");
    }
}
