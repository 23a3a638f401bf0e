package moldau.cli.server;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.ByteArrayOutputStream;
import java.io.InputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import moldau.base.failure.Failure;
import moldau.cli.session.ClusterClients;
import moldau.cli.terminal.Terminal;
import moldau.client.engine.admin.AdminConfigs;
import moldau.client.engine.admin.ClusterAdmin;
import moldau.server.Server;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

class InheritedSettingsTest {
    private static final String TIER = "remote.log.storage.system.enable";
    private static final String ROOT = "rsm.config.storage.root";
    private static final String SECRET = "rsm.config.storage.aws.secret.access.key";

    @TempDir
    Path folder;

    private final ByteArrayOutputStream err = new ByteArrayOutputStream();

    private Map<String, String> inherit(SortedMap<String, String> configured, Map<String, String> own) {
        return new InheritedSettings(own, folder.resolve("new"), new PrintStream(err, true, StandardCharsets.UTF_8))
                .from(configured);
    }

    @Test
    @Timeout(120)
    void aNodeCopiesRemoteStorageAndRetentionFromARunningBrokerAndIsToldOfItsSecrets() throws Exception {
        String root = Files.createDirectory(folder.resolve("tier")).toString();
        try (Server server = Server.startDevelopment(Map.of("log.dirs", folder.resolve("data").toString(),
                "listeners", "PLAINTEXT://127.0.0.1:0,CONTROLLER://127.0.0.1:0", "moldau.http.listeners", "",
                TIER, "true", ROOT, root, "log.retention.hours", "-1", "broker.rack", "a",
                "rsm.config.storage.aws.access.key.id", "id", SECRET, "hidden"));
                ClusterAdmin admin = ClusterAdmin.open(Map.of("bootstrap.servers", server.bootstrapServers()))) {
            Map<String, String> copied = inherit(InheritedSettings.configured(admin), Map.of());

            assertEquals("true", copied.get(TIER));
            assertEquals(root, copied.get(ROOT));
            assertEquals("-1", copied.get("log.retention.hours"));
            for (String key : List.of("log.dirs", "broker.rack", "offsets.topic.replication.factor", SECRET)) {
                assertFalse(copied.containsKey(key), key);
            }
            assertTrue(err.toString(StandardCharsets.UTF_8).contains(SECRET));
            assertNull(admin.configs().of(AdminConfigs.BROKER, "1", List.of(SECRET)).getFirst().value());
            assertNull(admin.configs().of(AdminConfigs.BROKER, "1", null).stream()
                    .filter(each -> each.name().equals(ROOT))
                    .findFirst().orElseThrow().value(), "a listing hides it, as Apache Kafka does");
        }
    }

    @Test
    @Timeout(120)
    void aNodeCopiesTheRulesOfTheAuditLogAndGetsADirectoryOfItsOwn() {
        String dir = "moldau.audit.dir";
        var rules = Map.of("moldau.audit.required", "true", "moldau.audit.files", "0",
                "moldau.audit.file.bytes", "4096");
        var settings = new TreeMap<>(rules);
        settings.putAll(Map.of("log.dirs", folder.resolve("data").toString(), dir, folder.resolve("audit").toString(),
                "listeners", "PLAINTEXT://127.0.0.1:0,CONTROLLER://127.0.0.1:0", "moldau.http.listeners", ""));
        try (Server server = Server.startDevelopment(settings);
                ClusterAdmin admin = ClusterAdmin.open(Map.of("bootstrap.servers", server.bootstrapServers()))) {
            SortedMap<String, String> configured = InheritedSettings.configured(admin);
            Map<String, String> copied = inherit(configured, Map.of());

            rules.forEach((key, value) -> assertEquals(value, copied.get(key), key));
            assertEquals(folder.resolve("new/audit").toString(), copied.get(dir));
            assertEquals("elsewhere", inherit(configured, Map.of(dir, "elsewhere")).get(dir));
            assertEquals(Map.of(), inherit(new TreeMap<>(Map.of(dir, "")), Map.of()));
        }
    }

    @Test
    @Timeout(120)
    void aNodeThatLacksOneOfTheClustersListenersIsRefused() {
        try (Server server = Server.startDevelopment(Map.of("log.dirs", folder.resolve("data").toString(),
                "listeners", "PLAINTEXT://127.0.0.1:0,EXTERNAL://127.0.0.1:0,CONTROLLER://127.0.0.1:0",
                "listener.security.protocol.map", "PLAINTEXT:PLAINTEXT,EXTERNAL:PLAINTEXT,CONTROLLER:PLAINTEXT",
                "moldau.http.listeners", "", "moldau.durability", "replicated"));
                var cluster = new ClusterClients(server.bootstrapServers(), Map.of())) {
            Failure refusal = assertThrows(Failure.class, () -> join(cluster));

            assertTrue(refusal.getMessage().endsWith(": EXTERNAL"), refusal.getMessage());
            assertEquals("replicated", join(cluster, "--set", "listeners=PLAINTEXT://:1, external://:2")
                    .get("moldau.durability"));
        }
    }

    private Map<String, String> join(ClusterClients cluster, String... options) {
        var said = new PrintStream(err, true, StandardCharsets.UTF_8);
        var terminal = new Terminal(InputStream.nullInputStream(), said, said, Map.of(), false, false, false);
        return InheritedSettings.of(cluster, terminal, ServerStart.grammar().read(List.of(options)),
                folder.resolve("new"), Map.of(), "PLAINTEXT");
    }

    @Test
    void aNodeNeedsTheClustersCredentialsFileUnlessItHasItsOwnCredentials() {
        String file = "rsm.config.storage.aws.credentials.file";
        var configured = new TreeMap<>(Map.of(TIER, "true", file, folder.resolve("missing").toString()));

        assertTrue(assertThrows(Failure.class, () -> inherit(configured, Map.of())).getMessage().contains(file));
        assertEquals(Map.of(TIER, "true"), inherit(configured, Map.of(SECRET, "own")));
    }

    @Test
    void aNodeThatCouldNotUseTheRemoteStorageIsRefusedUntilItIsGivenWhatItLacks() {
        var hidden = new TreeMap<>(Map.of(TIER, "true"));
        hidden.put(ROOT, null);
        var elsewhere = new TreeMap<>(Map.of(TIER, "true", ROOT, folder.resolve("missing").toString()));

        for (var configured : List.of(hidden, elsewhere)) {
            assertTrue(assertThrows(Failure.class, () -> inherit(configured, Map.of())).getMessage().contains(ROOT));
            assertEquals(folder.toString(), inherit(configured, Map.of(ROOT, folder.toString())).get(ROOT));
            assertEquals("false", inherit(configured, Map.of(TIER, "false")).get(TIER));
        }
    }
}
