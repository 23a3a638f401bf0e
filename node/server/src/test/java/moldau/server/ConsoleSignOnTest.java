package moldau.server;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.HashMap;
import java.util.Map;
import moldau.broker.config.NodeSettings;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ConsoleSignOnTest {
    private static NodeSettings with(String key, String value) {
        return with(Map.of(key, value));
    }

    private static NodeSettings with(Map<String, String> changes) {
        var settings = new HashMap<>(Map.of("process.roles", "broker", "node.id", "1",
                "controller.quorum.voters", "2@127.0.0.1:9093", "controller.listener.names", "CONTROLLER",
                "listeners", "SASL_PLAINTEXT://127.0.0.1:9092,PLAINTEXT://127.0.0.1:9094",
                "listener.security.protocol.map",
                "SASL_PLAINTEXT:SASL_PLAINTEXT,PLAINTEXT:PLAINTEXT,CONTROLLER:PLAINTEXT",
                "sasl.enabled.mechanisms", "OAUTHBEARER"));
        settings.putAll(Map.of("moldau.oidc.issuer", "https://id.example", "moldau.oidc.client.id", "console",
                "moldau.oidc.client.secret", "s".repeat(24), "moldau.oidc.console.url", "https://kafka.example"));
        settings.putAll(changes);
        return ((NodeSettings.Read.Good) NodeSettings.read(settings)).node();
    }

    @Test
    void theAddressIsSpelledAsBrowsersSpellTheirOrigin() {
        assertEquals("https://kafka.example",
                ConsoleSignOn.read(with("moldau.oidc.console.url", "https://Kafka.example:443/")).url().toString());
    }

    @Test
    void anIssuerAloneLeavesTheConsoleAsItIs() {
        assertNull(ConsoleSignOn.read(with("moldau.oidc.client.id", "")));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            moldau.oidc.issuer        | ''                          | needs moldau.oidc.issuer
            moldau.oidc.issuer        | http://id.example           | must be an https URL
            moldau.oidc.client.secret | short                       | at least 24 characters
            moldau.oidc.console.url   | ''                          | needs moldau.oidc.console.url
            moldau.oidc.console.url   | http://kafka.example        | must be an https URL
            moldau.oidc.console.url   | http://127.0.0.1.example    | must be an https URL
            moldau.oidc.console.url   | https://example.com/console | must not have a path
            sasl.enabled.mechanisms   | SCRAM-SHA-512               | needs OAUTHBEARER
            moldau.http.password      | secret                      | without moldau.http.password
            """)
    void settingsThatCannotWorkOrWouldExposeTokensKeepTheNodeFromStarting(String key, String value, String reason) {
        String message = assertThrows(EndpointRefused.class, () -> HttpEndpoints.check(with(key, value))).getMessage();
        assertTrue(message.contains(reason), message);
    }

    @ParameterizedTest
    @CsvSource({"https://example.com/console, must not have a path", "kafka.example, is not a valid URL"})
    void anUnusableUrlOfAReverseProxyKeepsTheNodeFromStarting(String url, String reason) {
        NodeSettings node = with(Map.of("moldau.oidc.client.id", "", "moldau.http.trusted.proxies", "127.0.0.1",
                "moldau.oidc.console.url", url));

        String message = assertThrows(EndpointRefused.class, () -> HttpEndpoints.check(node)).getMessage();
        assertTrue(message.contains(reason), message);
    }
}
