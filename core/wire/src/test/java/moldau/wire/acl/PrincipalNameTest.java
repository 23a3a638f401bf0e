package moldau.wire.acl;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import javax.security.auth.x500.X500Principal;
import org.junit.jupiter.api.Test;

class PrincipalNameTest {
    private static String flaw(String text) {
        return PrincipalName.typed(text).flaw().orElse("");
    }

    @Test
    void severalPrincipalsInOneMatchNobody() {
        for (String each : List.of("User:a,User:b", "User:a, user:b", "Group:a;User:b", "User:CN=a,O=b,Group:c")) {
            assertTrue(flaw(each).contains("is read as one name"), each);
        }
    }

    @Test
    void aTrailingSpaceMatchesNobody() {
        for (String each : List.of("User:a ", "User:* ", "Group:a\r", "User:CN=a,O=b\t")) {
            assertTrue(flaw(each).endsWith("ends with a space"), each);
        }
    }

    @Test
    void subjectsOfCertificatesMayHaveCommasAndSpaces() {
        for (String each : List.of("CN=Ann Lee, OU=User:x, O=Shop", "CN=\"a,User:b\"", "CN=a,O=b\\ ")) {
            assertEquals("", flaw("User:" + new X500Principal(each).getName()));
        }
        assertEquals("", flaw("User:Lee, Ann"));
    }
}
