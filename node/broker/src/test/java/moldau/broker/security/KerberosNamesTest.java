package moldau.broker.security;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.util.List;
import org.junit.jupiter.api.Test;

/// Principals get the names that `sasl.kerberos.principal.to.local.rules` give them.
class KerberosNamesTest {
    private static String name(String principal, String... rules) {
        return new KerberosNames("EXAMPLE.ORG", List.of(rules)).of(principal);
    }

    @Test
    void byDefaultThoseOfTheOwnRealmHaveTheirFirstPart() {
        assertEquals("alice", name("alice@EXAMPLE.ORG", "DEFAULT"));
        assertEquals("kafka", name("kafka/b1.example.org@EXAMPLE.ORG", "DEFAULT"));
        assertNull(name("alice@ACME.ORG", "DEFAULT"));
        assertNull(new KerberosNames("", List.of("DEFAULT")).of("alice@ACME.ORG"));
    }

    @Test
    void theFirstRuleThatIsForAPrincipalNamesIt() {
        String[] rules = {"RULE:[1:$1@$0](.*@ACME.ORG)s/@.*/-acme/", " RULE:[2:$1](kafka)s/^.*$/Broker/U", "DEFAULT"};

        assertEquals("alice-acme", name("alice@ACME.ORG", rules));
        assertEquals("BROKER", name("kafka/b1@ACME.ORG", rules));
        assertEquals("http", name("http/b1@EXAMPLE.ORG", rules));
        assertNull(name("http/b1@ACME.ORG", rules));
    }

    @Test
    void oneOrAllAreReplaced() {
        assertEquals("bxnana", name("banana@X", "RULE:[1:$1]s/a/x/"));
        assertEquals("bxnxnx", name("banana@X", "RULE:[1:$1]s/a/x/g/L"));
    }

    /// They would be taken for principals.
    @Test
    void whatIsNoSimpleNameIsNone() {
        assertNull(name("alice@X", "RULE:[1:$1@$0]"));
        assertNull(name("alice/admin@X", "RULE:[2:$1/$2]"));
        assertNull(name("alice@X", "RULE:[1:$1]s/alice//"));
        assertNull(name("a/b/c@EXAMPLE.ORG", "DEFAULT"));
        assertNull(name("alice", "DEFAULT"));
    }

    @Test
    void whatIsNoRuleIsRefused() {
        for (String text : List.of("", "default", "RULE:[1:$1]x", "RULE:[1:$3]", "RULE:[:$1]", "RULE:[1:$]",
                "RULE:[1:$1]s/a", "RULE:[1:$1](()")) {
            assertThrows(IllegalArgumentException.class, () -> name("alice@X", text), text);
        }
    }
}
