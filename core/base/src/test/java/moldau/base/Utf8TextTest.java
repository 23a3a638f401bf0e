package moldau.base;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_16;
import static java.nio.charset.StandardCharsets.UTF_16LE;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.CharConversionException;
import org.junit.jupiter.api.Test;

class Utf8TextTest {
    private static String refusal(byte[] bytes) {
        return assertThrows(CharConversionException.class, () -> Utf8Text.of(bytes)).getMessage();
    }

    @Test
    void onlyALeadingMarkIsDropped() throws CharConversionException {
        assertEquals("Dvořák\uFEFF", Utf8Text.of("\uFEFFDvořák\uFEFF".getBytes(UTF_8)));
        assertEquals("", Utf8Text.of(new byte[0]));
        assertArrayEquals(new byte[] {'a'}, Utf8Text.withoutMark("\uFEFFa".getBytes(UTF_8)));
        assertEquals(3, Utf8Text.markLength("a\uFEFF".getBytes(UTF_8), 1, 3));
        assertEquals(0, Utf8Text.markLength("a\uFEFF".getBytes(UTF_8), 1, 2));
    }

    @Test
    void otherEncodingsAreRefusedWithTheRemedy() {
        assertEquals("line 5001 is not valid UTF-8; save it as UTF-8",
                refusal(("a\n".repeat(5_000) + "Zoë").getBytes(ISO_8859_1)));
        assertEquals("line 1 is not valid UTF-8; save it as UTF-8", refusal("secret".getBytes(UTF_16)));
        assertEquals("it has zero bytes; save it as text in UTF-8", refusal("secret".getBytes(UTF_16LE)));
    }

    @Test
    void utf16IsToldFromBinaryData() {
        assertTrue(Utf8Text.isUtf16("\uFEFF中文\n".getBytes(UTF_16LE)));
        assertTrue(Utf8Text.isUtf16("a".getBytes(UTF_16)));
        assertTrue(Utf8Text.isUtf16("a line without a mark".getBytes(UTF_16LE)));
        assertFalse(Utf8Text.isUtf16(new byte[] {0, 0, 0, 0, 1, 2, 'a'}));
        assertFalse(Utf8Text.isUtf16(new byte[] {(byte) 0xff, (byte) 0xfe, 1, 2}));
    }
}
