package moldau.proxy;

import java.io.ByteArrayOutputStream;
import java.math.BigDecimal;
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
        for (int i = value.from(); i < value.to(); i++) {
            byte each = json[i];
            if (each == '"') {
                i = JsonBounds.endOfPlainText(json, i + 1);
                if (json[i] != '"') return false;
                continue;
            }
            byte before = i == value.from() ? 0 : json[i - 1];
            boolean isExponent = (each == 'e' || each == 'E') && before >= '0' && before <= '9';
            if (each <= ' ' || each == '.' || isExponent || each == '0' && before == '-') return false;
        }
        return true;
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
