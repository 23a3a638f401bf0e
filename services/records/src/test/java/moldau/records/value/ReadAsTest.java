package moldau.records.value;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;

import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import moldau.records.json.MemoryMeter;
import org.junit.jupiter.api.Test;

class ReadAsTest {
    /// @return null if the bytes do not fit
    private static String read(ReadAs choice, String hex) {
        return choice.read(HexFormat.of().parseHex(hex), MemoryMeter.UNLIMITED) instanceof Decoded.Text it
                ? it.text() : null;
    }

    private static String hex(String text) {
        return HexFormat.of().formatHex(text.getBytes(StandardCharsets.UTF_8));
    }

    @Test
    void integersAreSignedAndKeepAllTheirBits() {
        assertEquals("-1", read(ReadAs.INTEGER, "ffff"));
        assertEquals("9007199254740993", read(ReadAs.INTEGER, "0020000000000001"));
        assertNull(read(ReadAs.INTEGER, "000001"));
        assertNull(read(ReadAs.INTEGER, ""));
    }

    @Test
    void aUuidIsSixteenBytesOrItsText() {
        String uuid = "f81d4fae-7dec-11d0-a765-00a0c91e6bf6";

        assertEquals(uuid, read(ReadAs.UUID, uuid.replace("-", "")));
        assertEquals(uuid, read(ReadAs.UUID, hex(uuid)));
        assertNull(read(ReadAs.UUID, hex("x".repeat(36))));
    }

    @Test
    void textAndJsonAreNotGuessed() {
        assertEquals("\0\0\0\0\1a", read(ReadAs.TEXT, "000000000161"));
        assertNull(read(ReadAs.TEXT, "ff"));
        assertEquals("{\"n\":1.10}", read(ReadAs.JSON, hex("{\n  \"n\": 1.10\n}")));
        assertNull(read(ReadAs.JSON, hex("{\"n\":")));
        assertNull(read(ReadAs.SCHEMA, hex("{}")));
        assertEquals("0x7b7d", read(ReadAs.BYTES, hex("{}")));
    }
}
