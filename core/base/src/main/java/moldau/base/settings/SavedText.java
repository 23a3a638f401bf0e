package moldau.base.settings;

import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;

/// Text files as editors save them: UTF-8 with or without a byte-order mark, UTF-16 as Windows has it,
/// and Latin-1, in which Kafka reads its settings. What is valid UTF-8 is taken for it; everything else is
/// Latin-1, in which no bytes are wrong.
public final class SavedText {
    private static final char MARK = '\uFEFF';

    private SavedText() {}

    /// Decodes the text, and drops its byte-order mark.
    public static String of(byte[] bytes) {
        Charset wide = wide(bytes);
        String text = wide == null ? narrow(bytes) : new String(bytes, wide);
        return !text.isEmpty() && text.charAt(0) == MARK ? text.substring(1) : text;
    }

    /// Converts the text to UTF-8 without a byte-order mark.
    public static byte[] utf8(byte[] bytes) {
        return of(bytes).getBytes(StandardCharsets.UTF_8);
    }

    /// Detects UTF-16 and its byte order, from the byte-order mark or from the ASCII character with which a settings or
    /// JSON file begins.
    ///
    /// @return null if the text is not UTF-16
    private static Charset wide(byte[] bytes) {
        if (bytes.length < 2 || bytes.length % 2 != 0) return null;
        int first = bytes[0] & 0xff;
        int second = bytes[1] & 0xff;
        if (first == 0xff && second == 0xfe || first != 0 && second == 0) return StandardCharsets.UTF_16LE;
        if (first == 0xfe && second == 0xff || first == 0 && second != 0) return StandardCharsets.UTF_16BE;
        return null;
    }

    private static String narrow(byte[] bytes) {
        try {
            return StandardCharsets.UTF_8.newDecoder().decode(ByteBuffer.wrap(bytes)).toString();
        } catch (CharacterCodingException e) {
            return new String(bytes, StandardCharsets.ISO_8859_1);
        }
    }
}
