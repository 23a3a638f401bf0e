package moldau.base.http;

import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.ByteArrayOutputStream;
import java.security.KeyStore;
import java.util.Map;
import moldau.base.Web;
import moldau.base.tls.Authority;
import org.junit.jupiter.api.Test;

class RouteOptionsTest {
    private static final String PASSWORD = "changeit";
    private static final Authority COMPANY = new Authority("CN=company");

    @Test
    void aTruststoreWithReadableCertificatesIsTaken() throws Exception {
        assertNotNull(read(store("PKCS12"), PASSWORD).tls());
        assertNotNull(read(store("JKS"), PASSWORD).tls());
        assertNotNull(read(store("JKS"), "").tls());
    }

    @Test
    void aTruststoreThatWouldTrustNobodyIsRefusedBeforeTheFirstRequest() throws Exception {
        assertRefused(store("PKCS12"), "", "no trusted certificate that can be read without a password");
        assertRefused(store("PKCS12"), "wrong", "password was incorrect");
        assertRefused(COMPANY.certificate().getEncoded(), "", "cannot be read as a PEM, JKS or PKCS12 file");
    }

    @Test
    void kafkasSettingsMayNameATruststoreWithoutItsPassword() throws Exception {
        byte[] file = store("PKCS12");

        assertNotNull(new RouteOptions("a server").tls(Map.of("ssl.truststore.location", "ca")).read(_ -> file).tls());
    }

    private static void assertRefused(byte[] file, String password, String reason) {
        String message = assertThrows(IllegalArgumentException.class, () -> read(file, password)).getMessage();
        assertTrue(message.contains("the webhook") && message.contains(reason), message);
    }

    private static Web.Route read(byte[] file, String password) {
        return new RouteOptions("the webhook").truststore("ca", password).read(_ -> file);
    }

    private static byte[] store(String type) throws Exception {
        KeyStore store = KeyStore.getInstance(type);
        store.load(null, null);
        store.setCertificateEntry("ca", COMPANY.certificate());
        var bytes = new ByteArrayOutputStream();
        store.store(bytes, PASSWORD.toCharArray());
        return bytes.toByteArray();
    }
}
