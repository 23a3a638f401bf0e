package moldau.trials.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.File;
import java.net.URI;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import moldau.client.Received;
import moldau.client.engine.admin.ClusterAdmin;
import moldau.client.engine.admin.TopicSpec;
import moldau.records.subject.SchemaDefinition;
import moldau.records.value.Decoded;
import moldau.records.value.RecordDecoder;
import moldau.registry.rest.RegistryClient;
import moldau.registry.rest.RemoteRegistry;
import moldau.server.Server;
import moldau.trials.kit.FreePort;
import moldau.trials.kit.NodeLoops;
import moldau.wire.batch.Header;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// The registry clients of others, and a browser, on a node's registry. Each is skipped where `.ci/run` has not
/// installed it.
@Tag("long")
@Tag("services")
class RegistryClientsTest {
    @TempDir
    static Path home;

    private static Server server;
    private static String address;
    private static String proxy;
    private static RegistryClient registry;

    @BeforeAll
    static void start() {
        address = "http://127.0.0.1:" + FreePort.next();
        proxy = "http://127.0.0.1:" + FreePort.next();
        server = Server.startDevelopment(Map.of("listeners", "PLAINTEXT://127.0.0.1:0,CONTROLLER://127.0.0.1:0",
                "log.dirs", home.resolve("data").toString(), "moldau.http.listeners", "http://127.0.0.1:0",
                "moldau.registry.listeners", address, "moldau.durability", "replicated",
                "moldau.rest.listeners", proxy, "moldau.loops", "" + NodeLoops.COUNT));
        registry = new RegistryClient(new RemoteRegistry(address));
    }

    @AfterAll
    static void stop() {
        server.close();
    }

    private static void createStrict(String topic) {
        try (ClusterAdmin admin = ClusterAdmin.open(server.clientSettings())) {
            admin.topics().create(new TopicSpec(topic, 1, (short) 1, Map.of("moldau.schema.required", "value")),
                    false);
        }
    }

    private static List<String> run(List<String> command) throws Exception {
        Path out = Files.createTempFile(home, "run", ".out");
        Path err = Files.createTempFile(home, "run", ".err");
        Process process = new ProcessBuilder(command).redirectOutput(out.toFile()).redirectError(err.toFile()).start();
        boolean hasEnded = process.waitFor(2, TimeUnit.MINUTES);
        if (!hasEnded) process.destroyForcibly();
        assertTrue(hasEnded && process.exitValue() == 0, Files.readString(out) + Files.readString(err));
        return Files.readAllLines(out);
    }

    private static List<String> tour(String client, String main, String... words) throws Exception {
        Path built = Path.of("target/serializers", client);
        Assumptions.assumeTrue(Files.isDirectory(built.resolve("dependency")), client + " is not installed");
        var command = new ArrayList<>(List.of(Path.of(System.getProperty("java.home"), "bin/java").toString(),
                "-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1", "-cp",
                built + "/classes" + File.pathSeparator + built + "/dependency/*", main, server.bootstrapServers()));
        command.addAll(List.of(words));
        return run(command);
    }

    @ParameterizedTest
    @CsvSource({"apicurio2, /apis/registry/v2", "apicurio3, /apis/registry/v3"})
    void apicuriosSerializersWriteAndReadGeneratedClasses(String client, String api) throws Exception {
        createStrict(client);
        assertEquals(List.of("read 1 Ann", "read 2 Ann", "read 3 Ann"),
                tour(client, "ApicurioTour", address + api, client));
        try (var page = URI.create(server.consoleAddress().orElseThrow() + "/api/topics/" + client
                + "/records").toURL().openStream()) {
            String shown = new String(page.readAllBytes()).replace("\\\"", "'");
            assertTrue(shown.contains("{'total':3,'customer':{'name':'Ann'}}"), shown);
        }
    }

    @Test
    void confluentsClientFindsItsApi() throws Exception {
        assertEquals(List.of("true", "true", "true 1", "409 40901", "NONE NONE", "[1, 2] 2 1 [visits]",
                "IMPORT 77 77", "[1, 2] [1, 2]"), tour("confluent", "ConfluentTour", address, "visits"));
    }

    @Test
    void radarsClientWritesThroughVersion2OfTheRestProxy() throws Exception {
        createStrict("pulses");
        assertEquals(List.of("HEAD null 200", "connected true",
                "POST application/vnd.kafka.avro.v2+json; charset=utf-8 200"),
                tour("radar", "RadarTour", address, proxy, "pulses"));
        try (var page = URI.create(proxy + "/topics/pulses/records?timeout=30000").toURL().openStream()) {
            String shown = new String(page.readAllBytes()).replace('"', '\'');
            for (String each : List.of("'key':{'id':'watch'}", "'value':{'rate':60,'note':null}",
                    "'value':{'rate':150,'note':'runs'}")) {
                assertTrue(shown.contains(each), shown);
            }
        }
    }

    @Test
    void kafkajsRegistersEachFormatAndWeReadWhatItWrites() throws Exception {
        String modules = System.getenv("MOLDAU_REGISTRY_JS");
        Assumptions.assumeTrue(modules != null, "@kafkajs/confluent-schema-registry is not installed");
        // A module is looked up beside the script.
        Path folder = Files.createDirectory(home.resolve("js"));
        Path script = Files.copy(Path.of("src/test/js/registry-client.mjs"), folder.resolve("client.mjs"));
        Files.createSymbolicLink(folder.resolve("node_modules"), Path.of(modules).toAbsolutePath());

        List<String> values = run(List.of("node", script.toString(), server.consoleAddress().orElseThrow()));

        assertEquals(3, values.size());
        for (String each : values) {
            Decoded decoded = new RecordDecoder(registry).value(
                    new Received("js", 0, 0, 0, false, null, HexFormat.of().parseHex(each), List.of(), 0));
            assertEquals("{\"name\":\"Ann\",\"total\":120}", decoded instanceof Decoded.Text it ? it.text() : decoded);
        }
    }

    @Test
    void confluentsSerializersReadEachOtherAndWeReadThem() throws Exception {
        String python = System.getenv("MOLDAU_CONFLUENT_PYTHON");
        String modules = System.getenv("MOLDAU_CONFLUENT_JS");
        Assumptions.assumeTrue(python != null && modules != null, "Confluent's serializers are not installed");
        Path folder = Files.createDirectories(home.resolve("confluent/shop")).getParent();
        for (String each : List.of("sale.avsc", "sale.schema.json", "shop/sale.proto", "shop/money.proto")) {
            Files.copy(Path.of("src/test/resources/confluent-serializers", each), folder.resolve(each));
        }
        Path script = Files.copy(Path.of("src/test/js/confluent-serializers.mjs"), folder.resolve("client.mjs"));
        Files.createSymbolicLink(folder.resolve("node_modules"), Path.of(modules).toAbsolutePath());
        String sale = """
                {"state":"PAID","total":{"cents":120},"labels":{"shop":"east"},"day":"FRIDAY"}""";
        var inPython = new ArrayList<>(List.of(python, "src/test/python/confluent_serializers.py", address,
                folder.toString(), sale));
        var inJavaScript = new ArrayList<>(List.of("node", script.toString(), address, folder.toString(), sale));

        var records = new ArrayList<>(run(inPython));
        inJavaScript.addAll(records);
        records.addAll(run(inJavaScript));
        inPython.addAll(records);
        run(inPython);

        assertEquals(9, records.size());
        for (String each : records) {
            String[] parts = each.split(":");
            List<Header> headers = parts[1].isEmpty() ? List.of()
                    : List.of(new Header("__value_schema_id", ByteBuffer.wrap(HexFormat.of().parseHex(parts[1]))));
            Decoded decoded = new RecordDecoder(registry).value(
                    new Received(parts[0], 0, 0, 0, false, null, HexFormat.of().parseHex(parts[2]), headers, 0));
            assertEquals(sale, decoded instanceof Decoded.Text it ? it.text() : decoded, each);
        }
    }

    @Test
    @Tag("browser")
    void aBrowserSeesVersionsAndSendsByThem() throws Exception {
        createStrict("sales");
        for (String more : List.of("", ",{'name':'note','doc':'<b>note</b>','type':'string','default':''}")) {
            String text = "{'type':'record','name':'Sale','fields':[{'name':'total','type':'long'}" + more + "]}";
            registry.register("sales-value",
                    new SchemaDefinition("AVRO", text.replace('\'', '"'), List.of(), null, null),
                    false, Map.of());
        }
        Browser.walk(home, "schemas.mjs", server.consoleAddress().orElseThrow(), "sales",
                System.getProperty("pictures", ""));
    }
}
