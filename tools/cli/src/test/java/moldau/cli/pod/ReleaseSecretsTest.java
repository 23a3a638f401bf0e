package moldau.cli.pod;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.StringReader;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.Date;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.Set;
import moldau.base.failure.Failure;
import moldau.base.tls.Authority;
import moldau.wire.sasl.Jaas;
import org.junit.jupiter.api.Test;

class ReleaseSecretsTest {
    private static final Instant NOW = Instant.parse("2030-01-01T00:00:00Z");
    private static final List<String> HOSTS = List.of("moldau.kafka.svc", "*.moldau-pods.kafka.svc");

    private final Map<String, Map<String, String>> stored = new HashMap<>();
    private final ReleaseSecrets secrets = new ReleaseSecrets("moldau", (name, change) -> {
        var keys = new HashMap<>(stored.getOrDefault(name, Map.of()));
        change.accept(keys);
        if (!keys.isEmpty()) stored.put(name, keys);
        return keys;
    });

    private void provideAll(Instant now) {
        secrets.provideAdmin("moldau.kafka.svc:9092", secrets.provideCertificate(HOSTS, now));
        secrets.provideMetricsTokens();
        secrets.provideWriters(List.of("lake"));
    }

    private X509Certificate certificate() throws Exception {
        return Authority.certificate(stored.get("moldau-certificate").get("tls.crt"));
    }

    private static Instant inYears(int years) {
        return NOW.plus(Duration.ofDays(365L * years));
    }

    @Test
    void aSecondRunChangesNothing() {
        provideAll(NOW);
        var first = Map.copyOf(stored);
        provideAll(inYears(4));

        assertEquals(first, stored);
        assertEquals(Set.of("tls.crt", "tls.key", "ca.crt"), stored.get("moldau-certificate").keySet());
        assertNotEquals(stored.get("moldau-metrics").get("token"), stored.get("moldau-metrics").get("writers-token"));
    }

    @Test
    void theSameCaRenewsACertificateThatIsOldOrLacksAName() throws Exception {
        String authority = secrets.provideCertificate(HOSTS, NOW);
        String principal = new NodeCertificate(certificate()).principal();

        assertEquals(authority, secrets.provideCertificate(HOSTS, inYears(6)));
        certificate().checkValidity(Date.from(inYears(15)));
        assertEquals(authority, secrets.provideCertificate(List.of("*.kafka.test"), inYears(6)));
        new NodeCertificate(certificate()).expectToServe(List.of("moldau-0.kafka.test"));
        certificate().verify(Authority.certificate(authority).getPublicKey());
        assertEquals(principal, new NodeCertificate(certificate()).principal());
    }

    @Test
    void aCaThatClientsTrustIsNotReplacedWhenItsKeyIsGone() {
        String authority = secrets.provideCertificate(HOSTS, NOW);
        stored.remove("moldau-authority");

        assertEquals(authority, secrets.provideCertificate(HOSTS, NOW));
        assertTrue(assertThrows(Failure.class, () -> secrets.provideCertificate(List.of("*.kafka.test"), NOW))
                .getMessage().contains("moldau-authority has no CA"));
        assertEquals(authority, stored.get("moldau-certificate").get("ca.crt"));
        assertFalse(stored.containsKey("moldau-authority"));
    }

    @Test
    void theAdminsFileHasTheCaAndThePasswordThatTheUserHasChosen() throws Exception {
        stored.put("moldau-admin", Map.of("password", "a \"secret\" \\ $\r\n"));
        provideAll(NOW);

        var file = new Properties();
        file.load(new StringReader(stored.get("moldau-admin").get("client.properties")));
        assertEquals("a \"secret\" \\ $", Jaas.entry(file.getProperty("sasl.jaas.config")).option("password"));
        assertEquals(stored.get("moldau-certificate").get("ca.crt").strip(),
                file.getProperty("ssl.truststore.certificates"));

        stored.put("moldau-admin", Map.of("password", "\n"));
        assertTrue(assertThrows(Failure.class, () -> provideAll(NOW)).getMessage().contains("empty password"));
    }

    @Test
    void theDefaultProtocolIsRefusedForAnInstallationWithoutLogins() {
        String settings = "listener.security.protocol.map=CLIENT:%s,EXTERNAL:SSL,INTERNAL:SSL\n";

        ReleasePreparation.expectLogins("");
        ReleasePreparation.expectLogins(settings.formatted("SASL_SSL"));
        for (String open : List.of("PLAINTEXT", "SSL")) {
            assertTrue(assertThrows(Failure.class, () -> ReleasePreparation.expectLogins(settings.formatted(open)))
                    .getMessage().contains("has the protocol " + open));
        }
    }
}
