package moldau.proxy;

import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.HexFormat;
import moldau.base.failure.InputLimit;

/// Finds where a JSON value ends, and so whether it is valid (RFC 8259). The proxy passes values on as they were
/// written, so it needs no tokens, names or numbers, and without them this takes less than half of Jackson's time.
/// Each position is an index into the bytes. The caller checks that they are UTF-8.
final class JsonScanner {
    /// Stands for a position if the JSON is not valid, or is past one of the limits for JSON.
    static final int REFUSED = -1;

    private static final VarHandle WORDS = MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.LITTLE_ENDIAN);
    private static final long ONES = 0x0101010101010101L;
    private static final long HIGH_BITS = ONES << 7;
    private static final int DEPTH_MAX = InputLimit.JSON_DEPTH.max();
    private static final int NAME_MAX = InputLimit.JSON_NAME.max();
    private static final int DIGITS_MAX = InputLimit.JSON_NUMBER.max();
    private static final byte[] TRUE = "true".getBytes(StandardCharsets.US_ASCII);
    private static final byte[] FALSE = "false".getBytes(StandardCharsets.US_ASCII);
    private static final byte[] NULL = "null".getBytes(StandardCharsets.US_ASCII);

    private final byte[] json;
    private int line = 1;
    private InputLimit exceeded;

    JsonScanner(byte[] json) {
        this.json = json;
    }

    /// The number of the line that the scanner has reached, if it began in the first.
    int line() {
        return line;
    }

    /// The limit for which a value was refused; null if it is malformed.
    InputLimit exceeded() {
        return exceeded;
    }

    /// Whether the bytes are exactly one value.
    boolean isOneValue() {
        int end = endOfValue(endOfSpace(0));
        return end != REFUSED && endOfSpace(end) == json.length;
    }

    int endOfSpace(int from) {
        return from < json.length && json[from] > ' ' ? from : endOfSomeSpace(from);
    }

    private int endOfSomeSpace(int from) {
        int at = from;
        for (byte each = byteAt(at); isSpace(each); each = byteAt(++at)) {
            if (each == '\n' || each == '\r' && byteAt(at + 1) != '\n') line++;
        }
        return at;
    }

    /// Returns the position behind the value that begins at `from`, or [#REFUSED].
    int endOfValue(int from) {
        return endOfValue(from, 0);
    }

    private int endOfValue(int from, int depth) {
        byte first = byteAt(from);
        if (first == '"') return endOfString(from);
        if (first == '{' || first == '[') return endOfStructure(from, depth + 1);
        int end = first <= '9' ? endOfNumber(from) : endOfWord(from, first == 't' ? TRUE : first == 'f' ? FALSE : NULL);
        if (end == REFUSED || end == json.length) return end;
        // Otherwise `01` would pass for two values.
        byte next = json[end];
        return next == ',' || next == '}' || next == ']' || isSpace(next) ? end : REFUSED;
    }

    private int endOfStructure(int from, int depth) {
        if (depth > DEPTH_MAX) return pastLimit(InputLimit.JSON_DEPTH);
        boolean isObject = json[from] == '{';
        char closing = isObject ? '}' : ']';
        int at = endOfSpace(from + 1);
        if (byteAt(at) == closing) return at + 1;
        while (true) {
            if (isObject) at = startOfFieldValue(at);
            if (at != REFUSED) at = endOfValue(at, depth);
            if (at == REFUSED) return REFUSED;
            at = endOfSpace(at);
            if (byteAt(at) != ',') return byteAt(at) == closing ? at + 1 : REFUSED;
            at = endOfSpace(at + 1);
        }
    }

    private int startOfFieldValue(int name) {
        int end = byteAt(name) == '"' ? endOfString(name) : REFUSED;
        if (end == REFUSED) return REFUSED;
        if (end - name > NAME_MAX && charCount(name + 1, end - 1) > NAME_MAX) return pastLimit(InputLimit.JSON_NAME);
        int colon = endOfSpace(end);
        return byteAt(colon) == ':' ? endOfSpace(colon + 1) : REFUSED;
    }

    /// An escape counts with all its characters.
    private int charCount(int from, int to) {
        return new String(json, from, to - from, StandardCharsets.UTF_8).length();
    }

    private int endOfString(int from) {
        int at = endOfPlainText(from + 1);
        while (byteAt(at) == '\\') {
            at = endOfEscape(at);
            if (at == REFUSED) return REFUSED;
            at = endOfPlainText(at);
        }
        return byteAt(at) == '"' ? at + 1 : REFUSED;
    }

    /// Returns the position of the next quotation mark, backslash or control character, or the end of the bytes.
    int endOfPlainText(int from) {
        int at = from;
        for (; at <= json.length - Long.BYTES; at += Long.BYTES) {
            // Eight bytes are tested at once. A subtraction sets the high bit of the first byte that is below what it
            // subtracts, and bytes that had that bit before are masked out.
            long word = (long) WORDS.get(json, at);
            long below = (word ^ '"' * ONES) - ONES | (word ^ '\\' * ONES) - ONES | word - ' ' * ONES;
            long found = below & ~word & HIGH_BITS;
            if (found != 0) return at + (Long.numberOfTrailingZeros(found) >> 3);
        }
        while (at < json.length && json[at] != '"' && json[at] != '\\' && (json[at] & 0xff) >= ' ') at++;
        return at;
    }

    private int endOfEscape(int from) {
        byte kind = byteAt(from + 1);
        if (kind != 'u') return "\"\\/bfnrt".indexOf(kind) < 0 ? REFUSED : from + 2;
        for (int at = from + 2; at < from + 6; at++) if (!HexFormat.isHexDigit(byteAt(at))) return REFUSED;
        return from + 6;
    }

    private int endOfNumber(int from) {
        int start = byteAt(from) == '-' ? from + 1 : from;
        int end = byteAt(start) == '0' ? start + 1 : endOfDigits(start);
        if (end != REFUSED && byteAt(end) == '.') end = endOfDigits(end + 1);
        if (end != REFUSED && (byteAt(end) == 'e' || byteAt(end) == 'E')) {
            end = endOfDigits(byteAt(end + 1) == '+' || byteAt(end + 1) == '-' ? end + 2 : end + 1);
        }
        boolean isTooLong = end - start > DIGITS_MAX && digitCount(start, end) > DIGITS_MAX;
        return isTooLong ? pastLimit(InputLimit.JSON_NUMBER) : end;
    }

    /// Refuses if there is no digit.
    private int endOfDigits(int from) {
        int at = from;
        while (isDigit(byteAt(at))) at++;
        return at == from ? REFUSED : at;
    }

    private int digitCount(int from, int to) {
        int count = 0;
        for (int at = from; at < to; at++) if (isDigit(json[at])) count++;
        return count;
    }

    private int endOfWord(int from, byte[] word) {
        int end = from + word.length;
        return end <= json.length && Arrays.equals(json, from, end, word, 0, word.length) ? end : REFUSED;
    }

    private int pastLimit(InputLimit limit) {
        exceeded = limit;
        return REFUSED;
    }

    /// Behind the last byte comes a zero, which is valid nowhere.
    private byte byteAt(int position) {
        return position < json.length ? json[position] : 0;
    }

    static boolean isDigit(byte each) {
        return each >= '0' && each <= '9';
    }

    private static boolean isSpace(byte each) {
        return each == ' ' || each == '\n' || each == '\r' || each == '\t';
    }
}
