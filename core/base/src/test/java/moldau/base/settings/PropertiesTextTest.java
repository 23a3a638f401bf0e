package moldau.base.settings;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_16;
import static java.nio.charset.StandardCharsets.UTF_16LE;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.Map;
import moldau.base.fault.Malformed;
import org.junit.jupiter.api.Test;

class PropertiesTextTest {
    private static final String SAVED = "client.id=Zoë\r\n# für Köln\r\nacks=1\r\n";

    @Test
    void aFileIsUtf8WithOrWithoutAMarkOrElseLatin1() {
        for (byte[] file : List.of(SAVED.getBytes(UTF_8), ("\uFEFF" + SAVED).getBytes(UTF_8),
                SAVED.getBytes(ISO_8859_1))) {
            assertEquals(Map.of("client.id", "Zoë", "acks", "1"), PropertiesText.parse(file));
        }
        assertEquals(Map.of(), PropertiesText.parse(new byte[0]));
    }

    @Test
    void aFileWhoseKeysLatin1WouldChangeIsRefused() {
        byte[] markedLatin1 = ("\u00ef\u00bb\u00bf" + SAVED).getBytes(ISO_8859_1);
        for (byte[] file : List.of(SAVED.getBytes(UTF_16), SAVED.getBytes(UTF_16LE), "acks=1".getBytes(UTF_16LE),
                markedLatin1)) {
            String message = assertThrows(Malformed.class, () -> PropertiesText.parse(file)).getMessage();
            assertTrue(message.matches(".*; save it as .*UTF-8"), message);
        }
    }

    @Test
    void commentsEscapesAndContinuedLinesAreThoseOfProperties() {
        Map<String, String> read = PropertiesText.parse("""
                # a comment
                ! another
                listeners = PLAINTEXT://:9092,\\
                        CONTROLLER://:9093
                log.dirs:/var/lib/a\\ b
                path=C\\:\\\\data
                name=caf\\u00e9
                empty=
                """);

        assertEquals("PLAINTEXT://:9092,CONTROLLER://:9093", read.get("listeners"));
        assertEquals("/var/lib/a b", read.get("log.dirs"));
        assertEquals("C:\\data", read.get("path"));
        assertEquals("café", read.get("name"));
        assertEquals("", read.get("empty"));
    }

    @Test
    void theOrderIsTheFilesAndTheLastValueCounts() {
        Map<String, String> read = PropertiesText.parse("b=1\na=2\nb=3\n");

        assertEquals(List.of("a", "b"), List.copyOf(read.keySet()));
        assertEquals("3", read.get("b"));
    }

    @Test
    void aBrokenEscapeIsMalformed() {
        assertThrows(Malformed.class, () -> PropertiesText.parse("a=\\u00g1"));
    }
}
