package moldau.records.value;

import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;

/// Tells text from binary data, and spells both so that different bytes stay different.
public final class ByteText {
    private ByteText() {}

    /// @return null if the bytes are not UTF-8
    public static String utf8(byte[] bytes) {
        // The lenient decoder is several times as fast, and marks each fault with this character.
        String lenient = new String(bytes, StandardCharsets.UTF_8);
        if (lenient.indexOf('\uFFFD') < 0) return lenient;
        try {
            return StandardCharsets.UTF_8.newDecoder().decode(ByteBuffer.wrap(bytes)).toString();
        } catch (CharacterCodingException e) {
            return null;
        }
    }

    /// The text that the bytes are meant to be. Binary numbers are often valid UTF-8 too. They show by a leading zero,
    /// or by having a number's length and a control character.
    ///
    /// @return null for binary data
    public static String text(byte[] bytes) {
        if (bytes.length > 0 && bytes[0] == 0) return null;
        if (bytes.length == Short.BYTES || bytes.length == Integer.BYTES || bytes.length == Long.BYTES) {
            for (byte each : bytes) {
                if (each >= 0 && each < ' ' && each != '\t' && each != '\n' && each != '\r') return null;
            }
        }
        return utf8(bytes);
    }

    /// Returns the bytes in hexadecimal, such as `0x00ff`.
    public static String hex(byte[] bytes) {
        return "0x" + HexFormat.of().formatHex(bytes);
    }

    /// Text as it is, and binary data in hexadecimal; null for null.
    public static String shown(byte[] bytes) {
        if (bytes == null) return null;
        String text = text(bytes);
        return text == null ? hex(bytes) : text;
    }
}
