package moldau.base.tls;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.ByteArrayOutputStream;
import java.security.KeyStore;
import java.time.Instant;
import java.util.Map;
import javax.crypto.spec.SecretKeySpec;
import moldau.base.settings.SecuritySettings;
import moldau.base.settings.Settings;
import org.junit.jupiter.api.Test;

class TlsIdentityTest {
    @Test
    void aSecretKeyInTheKeystoreHasNoCertificateThatCouldEnd() throws Exception {
        char[] password = "password".toCharArray();
        KeyStore store = KeyStore.getInstance("PKCS12");
        store.load(null, null);
        store.setKeyEntry("secret", new SecretKeySpec(new byte[16], "AES"), password, null);
        var file = new ByteArrayOutputStream();
        store.store(file, password);
        Settings settings = Settings.parse(SecuritySettings.TABLE, Map.of("ssl.keystore.type", "PKCS12",
                "ssl.keystore.location", "keys.p12", "ssl.keystore.password", "password")).orThrow();

        TlsIdentity identity = TlsIdentity.read(settings, _ -> file.toByteArray(), TlsIdentity.ClientCertificate.NONE);

        assertEquals(Instant.MAX, identity.ends().orElseThrow());
    }
}
