package moldau.base.tls;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.security.GeneralSecurityException;
import java.security.cert.X509Certificate;
import java.util.HexFormat;
import org.junit.jupiter.api.Test;

class AuthorityTest {
    private static final int KEY_CERT_SIGN = 5;

    @Test
    void certificatesHaveTheExtensionsThatStrictClientsRequire() throws GeneralSecurityException {
        var authority = new Authority("CN=Test CA");
        X509Certificate issued = Authority.read(authority.pem(), authority.keyPem())
                .issue(Authority.Spec.of("CN=node", "localhost")).certificate();

        assertTrue(authority.certificate().getKeyUsage()[KEY_CERT_SIGN]);
        String keyId = HexFormat.of().formatHex(authority.certificate().getExtensionValue("2.5.29.14"), 4, 24);
        assertEquals("041830168014" + keyId, HexFormat.of().formatHex(issued.getExtensionValue("2.5.29.35")));
    }
}
