package moldau.proxy;

import java.io.ByteArrayOutputStream;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import tools.jackson.core.JsonGenerator;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.core.ObjectWriteContext;
import tools.jackson.core.json.JsonFactory;
import tools.jackson.core.json.JsonWriteFeature;

/// Gives a JSON value the bytes that Confluent's REST Proxy gives it, however a program has spelled it. The bytes of a
/// key choose its partition and decide what a tombstone deletes, so they must not depend on spaces or escapes.
final class CompactJson {
    private static final JsonFactory JSON = JsonFactory.builder()
            .disable(JsonWriteFeature.COMBINE_UNICODE_SURROGATES_IN_UTF8)
            .disable(JsonWriteFeature.ESCAPE_FORWARD_SLASHES).build();
    private static final byte[] TINY = "0.000".getBytes(StandardCharsets.US_ASCII);
    private static final int WHOLE_DIGITS_MAX = 7;

    private CompactJson() {}

    static byte[] of(JsonSlice value) {
        if (isCompact(value)) return value.bytes();
        var out = new ByteArrayOutputStream(value.length());
        try (JsonParser in = value.parser();
                JsonGenerator json = JSON.createGenerator(ObjectWriteContext.empty(), out)) {
            for (JsonToken token = in.nextToken(); token != null; token = in.nextToken()) {
                if (token == JsonToken.VALUE_NUMBER_FLOAT) json.writeNumber(fraction(in.getString()));
                else json.copyCurrentEvent(in);
            }
        }
        return out.toByteArray();
    }

    /// Returns whether the value is certainly in its canonical form. Most values are, and need not be parsed again.
    private static boolean isCompact(JsonSlice value) {
        byte[] json = value.body();
        var scanner = new JsonScanner(json);
        for (int at = value.from(); at < value.to(); ) {
            byte first = json[at];
            if (first == '"') {
                int end = scanner.endOfPlainText(at + 1);
                if (json[end] != '"' || hasFourByteCharacter(json, at, end)) return false;
                at = end + 1;
            } else if (first == '-' || JsonScanner.isDigit(first)) {
                int end = scanner.endOfValue(at);
                if (!isCompactNumber(json, at, end)) return false;
                at = end;
            } else if (first <= ' ') {
                return false;
            } else {
                at++;
            }
        }
        return true;
    }

    /// The canonical form has two escapes for such a character.
    private static boolean hasFourByteCharacter(byte[] json, int from, int to) {
        for (int at = from; at < to; at++) if ((json[at] & 0xf0) == 0xf0) return true;
        return false;
    }

    /// Java prints a double from 0.001 to below 10,000,000 without an exponent, and with no needless zero. So
    /// [#fraction] returns such a text unchanged, whether or not a double can hold it.
    private static boolean isCompactNumber(byte[] json, int from, int to) {
        int start = json[from] == '-' ? from + 1 : from;
        int point = -1;
        for (int at = start; at < to; at++) {
            if (json[at] == '.') point = at;
            else if (!JsonScanner.isDigit(json[at])) return false;
        }
        if (point < 0) return start == from || json[start] != '0';
        boolean hasNeedlessZero = json[to - 1] == '0' && to - point > 2;
        boolean isTiny = Arrays.equals(json, start, Math.min(to, start + TINY.length), TINY, 0, TINY.length);
        return !hasNeedlessZero && !isTiny && point - start <= WHOLE_DIGITS_MAX;
    }

    /// Formats a decimal as Java prints a double, but keeps the original text if that would lose precision.
    private static String fraction(String text) {
        try {
            String printed = Double.toString(Double.parseDouble(text));
            return new BigDecimal(printed).compareTo(new BigDecimal(text)) == 0 ? printed : text;
        } catch (NumberFormatException _) {
            // It is beyond the range of a double.
            return text;
        }
    }
}
