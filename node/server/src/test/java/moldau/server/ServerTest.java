package moldau.server;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.net.HttpURLConnection;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.HashMap;
import java.util.Map;
import javax.management.MBeanServer;
import javax.management.ObjectName;
import moldau.client.engine.admin.ClusterAdmin;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

class ServerTest {
    @TempDir
    Path folder;

    private Server start(String http) {
        return Server.startDevelopment(Map.of("log.dirs", folder.resolve("data").toString(),
                "listeners", "PLAINTEXT://127.0.0.1:0,CONTROLLER://127.0.0.1:0", "moldau.http.listeners", http));
    }

    private static String get(URI address) throws IOException {
        try (var in = address.toURL().openStream()) {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8);
        }
    }

    @Test
    @Timeout(120)
    void startsFromACompleteConfigurationWithoutTheDefaultsForDevelopment() {
        var settings = new HashMap<>(Map.of("node.id", "7", "log.dirs", folder.resolve("data").toString(),
                "listeners", "PLAINTEXT://127.0.0.1:0,CONTROLLER://127.0.0.1:0", "moldau.http.listeners", "",
                "controller.listener.names", "CONTROLLER", "controller.quorum.voters", "7@127.0.0.1:0"));
        String refusal = assertThrows(RuntimeException.class, () -> Server.start(settings)).getMessage();
        assertTrue(refusal.contains("process.roles"), refusal);

        settings.put("process.roles", "broker,controller");
        try (Server server = Server.start(settings);
                ClusterAdmin admin = ClusterAdmin.open(Map.of("bootstrap.servers", server.bootstrapServers()))) {
            assertEquals(7, admin.nodes().describe(false, false).brokers().getFirst().brokerId());
        }
    }

    @Test
    @Timeout(120)
    void servesClientsHttpAndJmxUntilItIsClosed() throws Exception {
        MBeanServer beans = ManagementFactory.getPlatformMBeanServer();
        var kafkas = new ObjectName("kafka.server:*");
        URI pages;
        try (Server server = start("http://127.0.0.1:0");
                ClusterAdmin admin = ClusterAdmin.open(Map.of("bootstrap.servers", server.bootstrapServers()))) {
            assertNotNull(admin.nodes().describe(false, false).clusterId());
            pages = URI.create(server.consoleAddress().orElseThrow());
            assertEquals("ready\n", get(pages.resolve("/ready")));
            assertEquals("alive\n", get(pages.resolve("/live")));
            assertTrue(get(pages.resolve("/may-stop")).startsWith("may stop\nwarning: the quorum has no spare voter"));
            assertTrue(get(pages.resolve("/metrics")).contains("kafka_server_"));
            while (beans.queryNames(kafkas, null).isEmpty()) Thread.sleep(10);
        }
        assertThrows(IOException.class, () -> get(pages.resolve("/ready")));
        assertTrue(beans.queryNames(kafkas, null).isEmpty());
        try (Server again = start("")) {
            assertTrue(again.consoleAddress().isEmpty());
        }
    }

    @Test
    @Timeout(120)
    void aPasswordProtectsTheConsoleAndTheRegistryOfANodeWithoutUsers() throws Exception {
        try (Server server = Server.startDevelopment(Map.of("log.dirs", folder.resolve("data").toString(),
                "listeners", "PLAINTEXT://127.0.0.1:0,CONTROLLER://127.0.0.1:0",
                "moldau.http.listeners", "http://127.0.0.1:0", "moldau.http.password", "open sesame"))) {
            URI pages = URI.create(server.consoleAddress().orElseThrow());

            assertEquals(401, status(pages.resolve("/api/topics"), null));
            assertEquals(401, status(pages.resolve("/subjects"), "admin:open"));
            assertEquals(401, status(pages.resolve("/subjects"), "bob:open sesame"));
            assertEquals(200, status(pages.resolve("/subjects"), "admin:open sesame"));
        }
    }

    private static int status(URI address, String credentials) throws IOException {
        var connection = (HttpURLConnection) address.toURL().openConnection();
        if (credentials != null) {
            connection.setRequestProperty("Authorization",
                    "Basic " + Base64.getEncoder().encodeToString(credentials.getBytes(StandardCharsets.UTF_8)));
        }
        try {
            return connection.getResponseCode();
        } finally {
            connection.disconnect();
        }
    }

    @Test
    void aConsoleThatIsOpenToEverybodyIsRefusedBeforeAnythingIsMade() {
        var refused = assertThrows(EndpointRefused.class, () -> start("http://0.0.0.0:0"));
        assertEquals(EndpointRefused.Reason.UNPROTECTED, refused.reason());
        assertFalse(Files.exists(folder.resolve("data")));
    }
}
