package moldau.trials.nodes;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.math.BigInteger;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.Signature;
import java.security.interfaces.RSAPublicKey;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import javax.security.auth.login.AppConfigurationEntry;
import moldau.client.Refused;
import moldau.client.common.security.oauthbearer.JwtRetriever;
import moldau.client.engine.admin.ClusterAdmin;
import moldau.trials.kit.FreePort;
import moldau.trials.kit.TestNode;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.common.errors.SaslAuthenticationException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Clients log in by tokens that an issuer has signed (OAUTHBEARER), and by no others.
@Tag("long")
class TokensTest {
    private static final String ALLOWED = "org.apache.kafka.sasl.oauthbearer.allowed.urls";

    @TempDir
    Path home;

    private KeyPair issuer;
    private TestNode node;

    @BeforeEach
    void start() throws Exception {
        issuer = keys();
        String keys = home.resolve("jwks.json").toUri().toString().replace("file:///", "file:/");
        var key = (RSAPublicKey) issuer.getPublic();
        Files.writeString(home.resolve("jwks.json"), """
                {"keys": [{"kty": "RSA", "kid": "one", "use": "sig", "n": "%s", "e": "%s"}]}
                """.formatted(base64(bytes(key.getModulus())), base64(bytes(key.getPublicExponent()))));
        System.setProperty(ALLOWED, keys + "," + tokenUrl());
        int port = FreePort.next();
        var settings = new HashMap<>(Map.of(
                "node.id", "1", "process.roles", "broker,controller",
                "listeners", "IN://127.0.0.1:" + FreePort.next() + ",CONTROLLER://127.0.0.1:" + port
                        + ",OUT://127.0.0.1:" + FreePort.next(),
                "listener.security.protocol.map", "IN:PLAINTEXT,OUT:SASL_PLAINTEXT,CONTROLLER:PLAINTEXT",
                "inter.broker.listener.name", "IN", "controller.listener.names", "CONTROLLER",
                "controller.quorum.voters", "1@127.0.0.1:" + port,
                "log.dirs", home.resolve("data").toString()));
        settings.putAll(Map.of(
                "sasl.enabled.mechanisms", "OAUTHBEARER", "sasl.oauthbearer.jwks.endpoint.url", keys,
                "sasl.oauthbearer.expected.audience", "kafka", "sasl.oauthbearer.expected.issuer", "https://issuer"));
        node = TestNode.of(settings);
    }

    @AfterEach
    void stop() {
        if (node != null) node.close();
        System.clearProperty(ALLOWED);
    }

    @Test
    void whoHasAGoodTokenComesInAndNobodyElse() throws Exception {
        String good = claims("kafka", "https://issuer", 600);
        assertIn(token("RS256", "one", good, issuer));

        assertOut(token("RS256", "one", good, keys()), "not signed with a key of the issuer");
        assertOut(token("none", "one", good, issuer), "not signed with a key of the issuer");
        assertOut(token("HS256", "one", good, issuer), "not signed with a key of the issuer");
        assertOut(token("RS256", "two", good, issuer), "not signed with a key of the issuer");
        assertOut(token("RS256", "one", claims("others", "https://issuer", 600), issuer), "the expected audience");
        assertOut(token("RS256", "one", claims("kafka", "https://evil", 600), issuer), "the expected issuer");
        assertOut(token("RS256", "one", claims("kafka", "https://issuer", -60), issuer), "has expired");
    }

    /// Apache Kafka's client looks at a token before it sends one, so the bad ones come from ours.
    private void assertIn(String token) throws Exception {
        Files.writeString(home.resolve("token"), token);
        try (Admin admin = Admin.create(new HashMap<String, Object>(client()))) {
            assertNotNull(admin.describeCluster().clusterId().get());
        }
        try (var admin = ClusterAdmin.open(client())) {
            assertTrue(admin.topics().list().isEmpty());
        }
    }

    private void assertOut(String token, String why) throws Exception {
        Files.writeString(home.resolve("token"), token);
        try (var admin = ClusterAdmin.open(client())) {
            var refused = assertThrows(Refused.class, admin.topics()::list);
            assertTrue(refused.getMessage().contains(why), refused.getMessage());
        }
    }

    @Test
    void apachesClientHearsThatItsTokenIsBad() throws Exception {
        String others = claims("others", "https://issuer", 600);
        Files.writeString(home.resolve("token"), token("RS256", "one", others, issuer));
        try (Admin admin = Admin.create(new HashMap<String, Object>(client()))) {
            var failed = assertThrows(ExecutionException.class, () -> admin.describeCluster().clusterId().get());
            assertInstanceOf(SaslAuthenticationException.class, failed.getCause());
        }
    }

    /// Hands out what the program has put among the settings as an object.
    public static final class OwnRetriever implements JwtRetriever {
        private Supplier<?> tokens;

        @Override
        public void configure(Map<String, ?> configs, String mechanism, List<AppConfigurationEntry> entries) {
            tokens = (Supplier<?>) configs.get("tokens");
        }

        @Override
        public String retrieve() {
            return (String) tokens.get();
        }
    }

    @Test
    void aProgramsOwnPlugInIsAskedForTokensOnceWhileTheyLast() throws Exception {
        String good = token("RS256", "one", claims("kafka", "https://issuer", 600), issuer);
        var asked = new AtomicInteger();
        var settings = new HashMap<String, Object>(client());
        settings.remove("sasl.oauthbearer.token.endpoint.url");
        settings.put("sasl.oauthbearer.jwt.retriever.class", OwnRetriever.class);
        settings.put("tokens", (Supplier<String>) () -> asked.incrementAndGet() == 1 ? good : "no token");
        try (var admin = moldau.client.admin.Admin.create(settings)) {
            assertNotNull(admin.describeCluster().clusterId().get());
        }
        try (var admin = moldau.client.admin.Admin.create(settings)) {
            var failed = assertThrows(ExecutionException.class, () -> admin.describeCluster().clusterId().get());
            assertTrue(failed.getMessage().contains("three parts"), failed.getMessage());
        }
    }

    @Test
    void extensionsGoAlongWithATokenFromAFile() throws Exception {
        Files.writeString(home.resolve("token"), token("RS256", "one", claims("kafka", "https://issuer", 600), issuer));
        var settings = new HashMap<>(client());
        settings.put("sasl.jaas.config", "OAuthBearerLoginModule required extension_cluster=\"one\";");
        try (var admin = ClusterAdmin.open(settings)) {
            assertTrue(admin.topics().list().isEmpty());
        }
    }

    private Map<String, String> client() {
        return Map.of("bootstrap.servers", node.bootstrap("OUT"), "security.protocol", "SASL_PLAINTEXT",
                "sasl.mechanism", "OAUTHBEARER", "sasl.oauthbearer.token.endpoint.url", tokenUrl(),
                "sasl.login.callback.handler.class",
                "org.apache.kafka.common.security.oauthbearer.OAuthBearerLoginCallbackHandler",
                "sasl.jaas.config",
                "org.apache.kafka.common.security.oauthbearer.OAuthBearerLoginModule required;");
    }

    private String tokenUrl() {
        return "file:" + home.resolve("token");
    }

    private static String claims(String audience, String issuer, int seconds) {
        long now = System.currentTimeMillis() / 1_000;
        return """
                {"sub": "alice", "aud": "%s", "iss": "%s", "iat": %d, "exp": %d, "scope": "x"}
                """.formatted(audience, issuer, now - 120, now + seconds);
    }

    private static String token(String algorithm, String id, String claims, KeyPair keys) throws Exception {
        String signed = base64("{\"alg\":\"%s\",\"kid\":\"%s\"}".formatted(algorithm, id).getBytes(UTF_8)) + "."
                + base64(claims.getBytes(UTF_8));
        Signature signature = Signature.getInstance("SHA256withRSA");
        signature.initSign(keys.getPrivate());
        signature.update(signed.getBytes(UTF_8));
        return signed + "." + base64(signature.sign());
    }

    private static KeyPair keys() throws Exception {
        KeyPairGenerator generator = KeyPairGenerator.getInstance("RSA");
        generator.initialize(2048);
        return generator.generateKeyPair();
    }

    private static byte[] bytes(BigInteger number) {
        byte[] bytes = number.toByteArray();
        return bytes[0] == 0 ? java.util.Arrays.copyOfRange(bytes, 1, bytes.length) : bytes;
    }

    private static String base64(byte[] bytes) {
        return Base64.getUrlEncoder().withoutPadding().encodeToString(bytes);
    }
}
