package moldau.client.net;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.security.KeyStore;
import java.util.List;
import java.util.Map;
import java.util.Set;
import javax.net.ssl.SSLEngine;
import javax.security.auth.Subject;
import javax.security.auth.callback.Callback;
import javax.security.auth.login.AppConfigurationEntry;
import moldau.base.fault.Malformed;
import moldau.client.engine.admin.ClusterAdmin;
import moldau.client.Refused;
import moldau.client.Unreachable;
import moldau.client.common.errors.TimeoutException;
import moldau.client.common.errors.WakeupException;
import moldau.client.common.security.auth.AuthenticateCallbackHandler;
import moldau.client.common.security.auth.SslEngineFactory;
import moldau.client.common.security.oauthbearer.OAuthBearerToken;
import moldau.client.common.security.oauthbearer.OAuthBearerTokenCallback;
import moldau.client.config.PluginCalls;
import moldau.wire.sasl.Bearer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// Whatever the program's code throws while a connection is secured fails that connection, and not the client.
class ThrowingLoginTest {
    static List<Throwable> kinds() {
        return List.of(new IllegalStateException(), new Exception(), new NoClassDefFoundError(),
                new TimeoutException(), new WakeupException(), new Unreachable("of another cluster"));
    }

    private record Token(String value, Set<String> scope, long lifetimeMs, String principalName, Long startTimeMs)
            implements OAuthBearerToken {}

    /// Throws in its first call.
    private static final class Handler implements AuthenticateCallbackHandler {
        private Throwable next;
        private long expiresMs = Long.MAX_VALUE;

        Handler(Throwable first) {
            next = first;
        }

        @Override
        public void handle(Callback[] callbacks) {
            Throwable now = next;
            next = null;
            if (now != null) throw PluginCalls.rethrow(now);
            if (callbacks[0] instanceof OAuthBearerTokenCallback asked) {
                asked.token(new Token("secret", Set.of(), expiresMs, "me", null));
            }
        }

        @Override
        public void configure(Map<String, ?> settings, String mechanism, List<AppConfigurationEntry> entries) {}

        @Override
        public void close() {}
    }

    @ParameterizedTest
    @MethodSource("kinds")
    void theNextLoginAsksTheHandlerAgain(Throwable thrown) {
        var tokens = new HandlerTokens(new Handler(thrown), 0.8);
        String said = assertThrows(Malformed.class, tokens::firstMessage).getMessage();
        assertTrue(said.contains(Handler.class.getName() + " failed: " + thrown), said);
        assertEquals("secret", Bearer.token(tokens.firstMessage()));
    }

    @Test
    void aTokenThatCannotBeRenewedServesUntilItExpires() {
        var handler = new Handler(null);
        var tokens = new HandlerTokens(handler, 0);
        tokens.firstMessage();

        handler.next = new IOException("the identity provider is down");
        assertEquals("secret", Bearer.token(tokens.firstMessage()));

        handler.expiresMs = 1;
        tokens.firstMessage();
        handler.next = new IOException("the identity provider is down");
        assertThrows(Malformed.class, tokens::firstMessage);
    }

    @ParameterizedTest
    @MethodSource("kinds")
    void theHandlerOfAProvidedMechanismFailsOneAuthentication(Throwable thrown) {
        var mechanism = new ProvidedMechanism("PLAIN", "kafka", Map.of(), new Subject(), new Handler(thrown));
        assertThrows(Malformed.class, () -> mechanism.begin("localhost").apply(new byte[0]));
    }

    public static final class Engines implements SslEngineFactory {
        private int kind;

        @Override
        public void configure(Map<String, ?> settings) {
            kind = Integer.parseInt((String) settings.get("kind"));
        }

        @Override
        public SSLEngine createClientSslEngine(String host, int port, String identification) {
            throw PluginCalls.rethrow(kinds().get(kind));
        }

        @Override
        public SSLEngine createServerSslEngine(String host, int port) {
            throw new UnsupportedOperationException();
        }

        @Override
        public boolean shouldBeRebuilt(Map<String, Object> next) {
            return false;
        }

        @Override
        public Set<String> reconfigurableConfigs() {
            return Set.of();
        }

        @Override
        public KeyStore keystore() {
            return null;
        }

        @Override
        public KeyStore truststore() {
            return null;
        }

        @Override
        public void close() {}
    }

    @ParameterizedTest
    @MethodSource("kinds")
    void aFactoryOfEnginesFailsOneHandshake(Throwable thrown) throws IOException {
        int kind = kinds().stream().map(Object::getClass).toList().indexOf(thrown.getClass());
        try (var broker = new ServerSocket(0, 10, InetAddress.getLoopbackAddress());
                var admin = ClusterAdmin.open(Map.of("bootstrap.servers", "127.0.0.1:" + broker.getLocalPort(), "kind",
                        "" + kind, "security.protocol", "SSL", "ssl.engine.factory.class", Engines.class.getName()))) {
            assertTrue(assertThrows(Refused.class, admin.links()::brokers).isByTls());
            assertFalse(admin.links().failure().hasHappened());
        }
    }
}
