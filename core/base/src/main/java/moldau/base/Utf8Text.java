package moldau.base;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.CharConversionException;
import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.CharsetDecoder;
import java.nio.charset.CoderResult;
import java.util.Arrays;
import java.util.regex.Pattern;

/// The rule for text from outside: it is UTF-8, and may begin with a byte-order mark. Other bytes are refused, because
/// a guess at their encoding would change names, values and passwords without a sign.
public final class Utf8Text {
    /// What to tell about an input that [#isUtf16].
    public static final String UTF_16_REFUSAL = "is UTF-16; convert it first with iconv -f UTF-16 -t UTF-8";

    private static final String MARK = "\uFEFF";
    private static final byte[] MARK_BYTES = MARK.getBytes(UTF_8);
    /// A byte-order mark and a zero byte behind it, or sixteen characters of ASCII that each have a zero byte.
    private static final Pattern UTF_16 =
            Pattern.compile("(?:\\xff\\xfe|\\xfe\\xff)[^\\x00]*\\x00|\\x00?(?:[ -~\\t\\r\\n]\\x00){16}");
    private static final int EXAMINED_BYTES = 8 << 10;
    private static final int BUFFER_CHARS = 2 << 10;

    private Utf8Text() {}

    /// Decodes a text, and drops its byte-order mark.
    ///
    /// @throws CharConversionException with the line and the remedy, to which the caller adds the name of the file
    public static String of(byte[] bytes) throws CharConversionException {
        check(bytes);
        String text = new String(bytes, UTF_8);
        // UTF-16 without a mark passes for UTF-8, with a zero byte in each character of ASCII.
        if (text.indexOf(0) >= 0) throw new CharConversionException("it has zero bytes; save it as text in UTF-8");
        return withoutMark(text);
    }

    /// Checks bytes that stay bytes, without a copy of them.
    ///
    /// @throws CharConversionException as [#of] does
    public static void check(byte[] bytes) throws CharConversionException {
        int invalid = firstInvalid(bytes);
        if (invalid < 0) return;
        int line = 1;
        for (int i = 0; i < invalid; i++) if (bytes[i] == '\n') line++;
        throw new CharConversionException("line " + line + " is not valid UTF-8; save it as UTF-8");
    }

    public static boolean isValid(byte[] bytes) {
        return firstInvalid(bytes) < 0;
    }

    private static int firstInvalid(byte[] bytes) {
        // Most texts are ASCII, and need no decoder.
        int ascii = 0;
        while (ascii < bytes.length && bytes[ascii] >= 0) ascii++;
        if (ascii == bytes.length) return -1;
        CharsetDecoder decoder = UTF_8.newDecoder();
        ByteBuffer in = ByteBuffer.wrap(bytes).position(ascii);
        CharBuffer out = CharBuffer.allocate(Math.clamp(bytes.length, 2, BUFFER_CHARS));
        while (true) {
            CoderResult result = decoder.decode(in, out.clear(), true);
            if (result.isError()) return in.position();
            if (result.isUnderflow()) return -1;
        }
    }

    public static String withoutMark(String text) {
        return text.startsWith(MARK) ? text.substring(MARK.length()) : text;
    }

    public static byte[] withoutMark(byte[] text) {
        int mark = markLength(text, 0, text.length);
        return mark == 0 ? text : Arrays.copyOfRange(text, mark, text.length);
    }

    /// How many bytes the byte-order mark has with which this part of an array begins; 0 if there is none.
    public static int markLength(byte[] bytes, int from, int length) {
        int mark = MARK_BYTES.length;
        return length >= mark && Arrays.equals(bytes, from, from + mark, MARK_BYTES, 0, mark) ? mark : 0;
    }

    /// Whether an input begins as UTF-16 does. Whoever cuts bytes into lines without decoding them asks this, because
    /// the cuts would split its characters.
    public static boolean isUtf16(byte[] start) {
        return UTF_16.matcher(new String(start, 0, Math.min(start.length, EXAMINED_BYTES), ISO_8859_1)).lookingAt();
    }
}
