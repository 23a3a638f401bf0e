package moldau.cli.connect;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.Base64;
import moldau.base.settings.PropertiesText;
import moldau.registry.connect.RestAdmission;
import moldau.registry.connect.RestAdmission.Verdict;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RestProtectionTest {
    private static final String SECURED = "security.protocol=SASL_SSL";

    /// @param chosen settings, with spaces between them
    private static RestAdmission admission(String chosen, boolean hasSecretVariables, boolean distrustsNetwork) {
        WorkerSettings settings = new WorkerSettings(PropertiesText.parse(chosen.replace(' ', '\n'))).withDefaults();
        new RestProtection(settings).apply(hasSecretVariables, distrustsNetwork, _ -> "se:cret");
        return RestAdmission.of(settings.all());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            security.protocol=plaintext                                | localhost:8083 | ADMITTED
            security.protocol=plaintext                                | other.example  | FOREIGN_HOST
            moldau.rest.hosts=Other.example                            | other.example  | ADMITTED
            moldau.rest.hosts=other.example                            | [::1]:8083     | ADMITTED
            security.protocol=SASL_SSL                                 | 127.0.0.1:8083 | NO_PASSWORD
            consumer.security.protocol=SSL                             | 127.0.0.1:8083 | NO_PASSWORD
            moldau.rest.password.file=mine                             | 127.0.0.1:8083 | NO_PASSWORD
            listeners=http://:8083                                     | other.example  | NO_PASSWORD
            listeners=http://localhost:1,http://10.0.0.5:2             | other.example  | NO_PASSWORD
            listeners=https://:1 ssl.client.auth=required              | other.example  | ADMITTED
            listeners=https://:1 ssl.client.auth=requested             | other.example  | NO_PASSWORD
            security.protocol=SASL_SSL rest.extension.classes=         | other.example  | ADMITTED
            security.protocol=SASL_SSL rest.extension.classes=my.Login | other.example  | ADMITTED
            """)
    void aStrangersRequest(String chosen, String host, Verdict expected) {
        assertEquals(expected, admission(chosen, false, true).judge("GET", "connectors", host, null));
    }

    @Test
    void theScriptsAskForAPasswordOnlyIfTheWorkerHasCredentials() {
        String open = "listeners=http://0.0.0.0:8083";
        assertEquals("", admission(open, false, false).password());
        assertEquals("se:cret", admission(open, true, false).password());
        assertEquals("se:cret", admission(open + " " + SECURED, false, false).password());
    }

    @ParameterizedTest
    @CsvSource({"GET, health, ADMITTED", "POST, connectors/a/tasks, ADMITTED", "PUT, connectors/a/fence, ADMITTED",
            "GET, connectors/a/tasks, NO_PASSWORD", "POST, connectors/a/tasks/0/restart, NO_PASSWORD",
            "GET, connectors/health, NO_PASSWORD", "PUT, admin/loggers/root, NO_PASSWORD", "GET, '', NO_PASSWORD"})
    void onlyTheProbeAndTheSignedRequestsOfWorkersNeedNoPassword(String method, String path, Verdict expected) {
        assertEquals(expected, admission(SECURED, false, true).judge(method, path, "localhost", null));
    }

    @ParameterizedTest
    @CsvSource({"anybody:se:cret, ADMITTED", "admin:se, NO_PASSWORD", "se:cret, NO_PASSWORD", "admin:, NO_PASSWORD"})
    void thePasswordCountsWithAnyUserName(String pair, Verdict expected) {
        String header = "basic " + Base64.getEncoder().encodeToString(pair.getBytes(UTF_8));
        assertEquals(expected, admission(SECURED, false, true).judge("GET", "connectors", "localhost", header));
    }
}
