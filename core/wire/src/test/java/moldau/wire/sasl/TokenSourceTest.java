package moldau.wire.sasl;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentLinkedQueue;
import moldau.base.fault.WebFault;
import moldau.base.os.LibraryWorld;
import moldau.base.settings.SecuritySettings;
import moldau.base.settings.Settings;
import org.junit.jupiter.api.Test;

class TokenSourceTest {
    private static final String ALLOWED = "org.apache.kafka.sasl.oauthbearer.allowed.urls";

    /// The provider here issues the credentials that it was shown as the token.
    @Test
    void theCredentialsAreUrlEncodedOnlyIfTheSettingSaysSo() throws IOException {
        HttpServer provider = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        provider.createContext("/", exchange -> {
            String basic = exchange.getRequestHeaders().getFirst("Authorization").substring("Basic ".length());
            String shown = new String(Base64.getDecoder().decode(basic), UTF_8);
            exchange.sendResponseHeaders(200, 0);
            exchange.getResponseBody().write(("{\"access_token\":\"" + shown + "\"}").getBytes(UTF_8));
            exchange.close();
        });
        provider.start();
        String url = "http://127.0.0.1:" + provider.getAddress().getPort() + "/token";
        System.setProperty(ALLOWED, url);
        try (var world = new LibraryWorld("test")) {
            assertEquals("a:b:c+d", TokenSource.of(world, settings(url, false), Map.of()).token());
            assertEquals("a%3Ab:c%2Bd", TokenSource.of(world, settings(url, true), Map.of()).token());
        } finally {
            System.clearProperty(ALLOWED);
            provider.stop(0);
        }
    }

    /// A token that lasts less than a minute is due for renewal at once. An empty answer is a busy provider.
    @Test
    void aTokenThatCannotBeRenewedServesUntilItExpires() throws IOException {
        var answers = new ConcurrentLinkedQueue<>(List.of("", "{\"access_token\":\"first\",\"expires_in\":59}", "",
                "{\"access_token\":\"second\",\"expires_in\":0}", "{}"));
        HttpServer provider = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        provider.createContext("/", exchange -> {
            String answer = answers.remove();
            exchange.sendResponseHeaders(answer.isEmpty() ? 503 : answer.equals("{}") ? 401 : 200, 0);
            exchange.getResponseBody().write(answer.getBytes(UTF_8));
            exchange.close();
        });
        provider.start();
        String url = "http://127.0.0.1:" + provider.getAddress().getPort() + "/token";
        System.setProperty(ALLOWED, url);
        try (var world = new LibraryWorld("test")) {
            TokenSource source = TokenSource.of(world, settings(url, false), Map.of());
            assertEquals("first", source.token());
            assertEquals("first", source.token());
            assertEquals("second", source.token());
            assertThrows(WebFault.class, source::token);
        } finally {
            System.clearProperty(ALLOWED);
            provider.stop(0);
        }
    }

    @Test
    void aTokenIsDueWhenAFifthOfItsLifetimeIsLeft() throws IOException {
        HttpServer provider = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        provider.createContext("/", exchange -> {
            exchange.sendResponseHeaders(200, 0);
            exchange.getResponseBody().write("{\"access_token\":\"first\",\"expires_in\":3600}".getBytes(UTF_8));
            exchange.close();
        });
        provider.start();
        String url = "http://127.0.0.1:" + provider.getAddress().getPort() + "/token";
        System.setProperty(ALLOWED, url);
        try (var world = new LibraryWorld("test")) {
            BackgroundRenewal.Token token = TokenSource.of(world, settings(url, false), Map.of()).fetch();
            assertEquals(720_000, token.expiresAtMs() - token.staleAtMs());
        } finally {
            System.clearProperty(ALLOWED);
            provider.stop(0);
        }
    }

    private static Settings settings(String url, boolean encodes) {
        return Settings.parse(SecuritySettings.TABLE, Map.of("sasl.oauthbearer.token.endpoint.url", url,
                "sasl.oauthbearer.client.credentials.client.id", "a:b",
                "sasl.oauthbearer.client.credentials.client.secret", "c+d",
                "sasl.oauthbearer.header.urlencode", Boolean.toString(encodes))).orThrow();
    }
}
