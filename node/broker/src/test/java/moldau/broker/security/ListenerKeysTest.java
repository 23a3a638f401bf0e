package moldau.broker.security;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import moldau.base.settings.SecuritySettings;
import moldau.base.settings.Settings;
import moldau.base.tls.Authority;
import moldau.base.tls.TlsIdentity;
import org.junit.jupiter.api.Test;

/// A running listener takes a replaced keystore only if handshakes can succeed with it.
class ListenerKeysTest {
    private static final Instant NOW = Instant.now();
    private static final Settings SETTINGS = Settings.parse(SecuritySettings.TABLE,
            Map.of("ssl.keystore.type", "PEM", "ssl.keystore.location", "node.pem")).orThrow();

    private final Authority authority = new Authority("CN=ca");
    private final Authority.Issued old = endingIn(100);
    private String file = old.bothPem();
    private final ListenerKeys keys = new ListenerKeys("SSL", SETTINGS,
            _ -> file.getBytes(StandardCharsets.US_ASCII), TlsIdentity.ClientCertificate.NONE);

    private Authority.Issued endingIn(int days) {
        return authority.issue(new Authority.Spec("CN=node", List.of("localhost"),
                NOW.minus(Duration.ofDays(10)), NOW.plus(Duration.ofDays(days))));
    }

    private long daysLeftWith(String replacement) {
        file = replacement;
        keys.look(SETTINGS, NOW.toEpochMilli());
        return Duration.ofSeconds(keys.secondsLeft(NOW.toEpochMilli())).toDays();
    }

    @Test
    void aNewCertificateIsTakenOnlyWithItsOwnKey() {
        Authority.Issued renewed = endingIn(200);

        assertEquals(100, daysLeftWith(old.keyPem() + renewed.certificatePem()));
        assertEquals(200, daysLeftWith(renewed.bothPem()));
    }

    @Test
    void anExpiredCertificateIsNotTaken() {
        assertEquals(100, daysLeftWith(endingIn(-1).bothPem()));
    }
}
