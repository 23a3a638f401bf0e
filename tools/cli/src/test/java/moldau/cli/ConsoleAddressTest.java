package moldau.cli;

import static org.junit.jupiter.api.Assertions.assertTrue;

import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import moldau.server.Server;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// The console reaches brokers through their own listener, but shows the addresses that clients use.
@Timeout(120)
class ConsoleAddressTest {
    @Test
    void withTwoPlainListenersThePagesShowThatOfTheClients(@TempDir Path directory) throws Exception {
        try (Server server = Server.startDevelopment(Map.of(
                        "listeners", "PLAINTEXT://127.0.0.1:0,BROKERS://127.0.0.1:0,CONTROLLER://127.0.0.1:0",
                        "listener.security.protocol.map", "PLAINTEXT:PLAINTEXT,BROKERS:PLAINTEXT,CONTROLLER:PLAINTEXT",
                        "inter.broker.listener.name", "BROKERS", "log.dirs", directory.toString(),
                        "moldau.http.listeners", "http://127.0.0.1:0"));
                HttpClient http = HttpClient.newHttpClient()) {
            String console = server.consoleAddress().orElseThrow();
            String clients = server.bootstrapServers();
            for (String each : List.of("/api/summary", "/api/cluster")) {
                String page = http.send(HttpRequest.newBuilder(URI.create(console + each)).build(),
                        HttpResponse.BodyHandlers.ofString()).body();
                assertTrue(page.contains('"' + clients + '"'), page);
            }
        }
    }
}
