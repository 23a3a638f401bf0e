package moldau.wire.sasl;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/// Lines of JAAS as Kafka's settings and files have them.
class JaasTest {
    @Test
    void anEntryIsAModuleAndItsOptions() {
        Jaas.Entry entry = Jaas.entry("org.apache.kafka.common.security.plain.PlainLoginModule required\n"
                + " username=\"ad;min\" password='p=\\\"w' user_bob=plain /* no more */ ;  // end");

        assertEquals("PlainLoginModule", entry.moduleName());
        assertEquals(Map.of("username", "ad;min", "password", "p=\"w", "user_bob", "plain"), entry.options());
        assertEquals("PlainLoginModule[username, password, user_bob]", entry.toString());
    }

    @Test
    void aFileHasSections() {
        var sections = Jaas.sections("""
                KafkaServer {
                    a.ScramLoginModule required username="admin" password="x";
                    a.PlainLoginModule required user_alice="y";
                };
                KafkaClient { a.ScramLoginModule required; };
                """);

        assertEquals(List.of("KafkaServer", "KafkaClient"), List.copyOf(sections.keySet()));
        assertEquals(2, sections.get("KafkaServer").size());
    }

    @Test
    void whatIsNoneIsRefusedWithoutRepeatingSecrets() {
        for (String text : List.of("", "a.B", "a.B required", "a.B required password=\"canary\"",
                "a.B required password=\"canary;", "a.B sometimes password=\"canary\";",
                "a.B required password \"canary\";", "a.B required password=;", "a.B required; a.C required;")) {
            var wrong = assertThrows(IllegalArgumentException.class, () -> Jaas.entry(text), text);
            assertFalse(wrong.getMessage().contains("canary"), wrong.getMessage());
        }
    }
}
