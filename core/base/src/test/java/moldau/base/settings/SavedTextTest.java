package moldau.base.settings;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class SavedTextTest {
    private static final String TEXT = "# für Köln\r\nclient.id=Zoë\r\nacks=1\r\n";
    private static final Map<String, String> SETTINGS = Map.of("client.id", "Zoë", "acks", "1");

    @Test
    void settingsMeanTheSameInEveryEncodingThatEditorsWrite() {
        for (Charset each : List.of(StandardCharsets.UTF_8, StandardCharsets.ISO_8859_1,
                StandardCharsets.UTF_16LE, StandardCharsets.UTF_16BE)) {
            assertEquals(SETTINGS, PropertiesText.parse(TEXT.getBytes(each)), each.name());
        }
    }

    @Test
    void aByteOrderMarkBelongsToNoKey() {
        for (Charset each : List.of(StandardCharsets.UTF_8, StandardCharsets.UTF_16LE, StandardCharsets.UTF_16BE)) {
            assertEquals(Map.of("acks", "1"), PropertiesText.parse("\uFEFFacks=1".getBytes(each)), each.name());
        }
    }

    @Test
    void anEmptyFileIsAnEmptyText() {
        assertArrayEquals(new byte[0], SavedText.utf8(new byte[0]));
        assertEquals("", SavedText.of("\uFEFF".getBytes(StandardCharsets.UTF_8)));
    }
}
