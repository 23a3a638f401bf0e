package moldau.server;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import moldau.client.engine.admin.ClusterAdmin;
import moldau.records.json.PlainJson;
import moldau.records.subject.RegistryError;
import moldau.records.subject.SchemaDefinition;
import moldau.records.subject.SubjectVersion;
import moldau.registry.rest.Registry;
import moldau.registry.rest.RegistryClient;
import moldau.registry.rest.RegistrySnapshot;
import moldau.registry.rest.RemoteRegistry;
import moldau.registry.rest.RestResponse;
import moldau.registry.rest.SchemaImport;
import moldau.registry.store.SchemaStore;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// How many requests it takes to read much of a node's registry.
@Tag("long")
@Tag("services")
class RegistryRequestsTest {
    private static final int SUBJECTS = 20;

    private static final AtomicInteger REQUESTS = new AtomicInteger();
    private static Server server;
    private static RegistryClient registry;

    @BeforeAll
    static void start(@TempDir Path folder) {
        server = Server.startDevelopment(Map.of("listeners", "PLAINTEXT://127.0.0.1:0,CONTROLLER://127.0.0.1:0",
                "log.dirs", folder.toString(), "moldau.http.listeners", "http://127.0.0.1:0"));
        var http = new RemoteRegistry(server.consoleAddress().orElseThrow());
        registry = new RegistryClient(request -> {
            REQUESTS.incrementAndGet();
            return http.ask(request);
        });
        for (int i = 1; i <= SUBJECTS; i++) register("s" + i, "s" + i);
        for (int i = 0; i < 5; i++) register("a large & long one", Integer.toString(i).repeat(600_000));
    }

    @AfterAll
    static void stop() {
        server.close();
    }

    private static SubjectVersion register(String subject, String doc) {
        String text = PlainJson.write(Map.of("type", "record", "name", "R", "doc", doc, "fields", List.of()));
        return registry.register(subject, new SchemaDefinition("AVRO", text, List.of(), null, null), false, Map.of());
    }

    @Test
    void aSnapshotTakesOneRequestForEachPageAndSaysWhatSingleRequestsDo() {
        register("gone", "gone");
        registry.delete("gone", null, false);
        registry.setLevel("s2", "FULL");
        registry.setMode("s3", "READONLY", false);
        List<String> scopes = List.of("", "s1", "s2", "s3", "unknown");
        REQUESTS.set(0);

        RegistrySnapshot snapshot = RegistrySnapshot.of(registry);
        var configs = snapshot.configs(scopes);
        var modes = snapshot.modes(scopes);

        assertEquals(2, REQUESTS.get());
        assertTrue(registry.subjects().stream().flatMap(each -> registry.history(each, true).stream()).toList()
                .equals(snapshot.versions()));
        for (String each : scopes) {
            assertEquals(registry.config(each), configs.get(each));
            assertEquals(registry.mode(each), modes.get(each));
        }
    }

    @Test
    void aDecoderDoesNotAskForEachSchemaAndStillFindsANewOne() {
        RegistryClient decoding = registry.forDecoding();
        REQUESTS.set(0);

        for (int id = 1; id <= SUBJECTS; id++) {
            assertEquals(List.of("s" + id), decoding.subjectsWith(id, "orders-value"));
            assertTrue(decoding.byId(id, "orders-value").text().contains("\"s" + id + '"'));
        }

        assertTrue(REQUESTS.get() < SUBJECTS, REQUESTS + " requests");
        SubjectVersion added = register("s1", "newer");
        assertEquals(added.definition(), decoding.byId(added.id(), "s1"));
        assertEquals(added, decoding.version("s1", RegistryClient.LATEST));
    }

    @Test
    void aLevelThatCannotBeReadKeepsNoSchemaFromBeingImported() {
        var schema = new SchemaDefinition("AVRO", "\"long\"", List.of(), null, null);
        Registry source = request -> switch (request.target().replaceFirst("\\?.*", "")) {
            case "/subjects" -> listOf("imported");
            case "/schemas" -> listOf(new SubjectVersion("imported", 1, 900, schema, false).json());
            default -> RestResponse.of(new RegistryError(RegistryError.FORBIDDEN, "not for this user"));
        };

        try (ClusterAdmin admin = ClusterAdmin.open(server.clientSettings())) {
            assertThrows(RegistryError.class, () -> SchemaImport.run(source, new SchemaStore(() -> admin), _ -> true));
        }

        assertEquals(schema, registry.byId(900, "imported"));
    }

    private static RestResponse listOf(Object item) {
        return new RestResponse(200, "application/json", Map.of(), PlainJson.write(List.of(item)));
    }
}
