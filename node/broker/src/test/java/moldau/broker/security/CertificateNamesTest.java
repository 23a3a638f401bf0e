package moldau.broker.security;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.util.List;
import org.junit.jupiter.api.Test;

/// The subjects of certificates get the names that `ssl.principal.mapping.rules` give them.
class CertificateNamesTest {
    private static final String SERVICE = "CN=Orders,OU=ServiceUsers,O=Unknown,C=Unknown";
    private static final String ADMIN = "CN=Duke,OU=JavaSoft,O=Sun Microsystems,C=US";

    @Test
    void theFirstRuleThatIsForASubjectNamesIt() {
        var names = new CertificateNames("RULE:^CN=(.*?),OU=ServiceUsers.*$/$1/L, "
                + "RULE:^CN=(.*?),OU=(.*?),O=(.*?),C=(.*?)$/$1@$2/U , DEFAULT");

        assertEquals("orders", names.of(SERVICE));
        assertEquals("DUKE@JAVASOFT", names.of(ADMIN));
        assertEquals("CN=x", names.of("CN=x"));
    }

    @Test
    void whoHasNoRuleHasNoName() {
        assertNull(new CertificateNames("RULE:^CN=(.*?),OU=ServiceUsers.*$/$1/").of(ADMIN));
        assertNull(new CertificateNames("").of(ADMIN));
    }

    @Test
    void slashesAndDollarsMayStandForThemselves() {
        assertEquals("a/$9", new CertificateNames("RULE:CN=(a)\\/b/$1\\/$9/").of("CN=a/b"));
    }

    @Test
    void aGroupMayHaveAName() {
        assertEquals("duke", new CertificateNames("RULE:^CN=(?<cn>[^,]+),.*$/${cn}/L").of(ADMIN));
        assertEquals("Duke$", new CertificateNames("RULE:^CN=([^,]+),.*$/$1\\$/").of(ADMIN));
        assertEquals("${x}", new CertificateNames("RULE:^CN=.*$/${x}/").of(ADMIN));
    }

    /// Apache Kafka also replaces the empty match at the end, and existing ACLs have the name that results.
    @Test
    void everyMatchIsReplaced() {
        assertEquals("guestguest", new CertificateNames("RULE:.*/guest/").of(ADMIN));
        assertEquals("guest", new CertificateNames("RULE:^.*$/guest/").of(ADMIN));
    }

    @Test
    void whatIsNoRuleIsRefused() {
        for (String text : List.of("DEFAULTS", "RULE:a/b", "RULE:a/b/X", "rule:a/b/", "RULE:(/b/",
                "DEFAULT;RULE:a/b/")) {
            assertThrows(IllegalArgumentException.class, () -> new CertificateNames(text), text);
        }
    }
}
