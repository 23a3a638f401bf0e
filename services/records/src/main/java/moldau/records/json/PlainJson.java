package moldau.records.json;

import java.io.StringWriter;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonGenerator;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.core.ObjectReadContext;
import tools.jackson.core.ObjectWriteContext;
import tools.jackson.core.SerializableString;
import tools.jackson.core.exc.StreamConstraintsException;
import tools.jackson.core.json.JsonFactory;
import tools.jackson.core.json.JsonReadFeature;
import tools.jackson.core.json.JsonWriteFeature;

/// JSON as maps in the order of the text, lists, texts, `BigDecimal`, booleans and null. [JsonLimits] bounds depth and
/// sizes.
public final class PlainJson {
    /// The estimated memory of a parsed number, string or map entry, without its characters.
    public static final int VALUE_BYTES = 56;
    /// The estimated memory of a parsed map or list, without its entries.
    public static final int CONTAINER_BYTES = 112;

    private static final JsonFactory STRICT = JsonLimits.factory().build();
    private static final JsonFactory OF_SCHEMAS = JsonLimits.schemaFactory().build();
    private static final JsonFactory COMMENTED = JsonLimits.schemaFactory().enable(JsonReadFeature.ALLOW_JAVA_COMMENTS)
            .build();
    static final JsonFactory OF_RECORDS = JsonLimits.factory()
            .enable(JsonReadFeature.ALLOW_NON_NUMERIC_NUMBERS).disable(JsonWriteFeature.WRITE_NAN_AS_STRINGS).build();
    /// Larger exponents are rejected, because arithmetic with `1e999999999` would take minutes.
    private static final int EXPONENT_MAX = 10_000;
    private static final int PIECE_CHARS = 1 << 10;
    /// Matches the hints for programmers in Jackson's error messages, which are removed for users.
    private static final Pattern ADVICE = Pattern.compile(
            "(?s)(: enable `| \\((not recognized as|start marker at|for \\w+ starting at|consider)).*");

    private PlainJson() {}

    /// @throws IllegalArgumentException if it is not one value of JSON
    public static Object read(String text) {
        return read(STRICT, text);
    }

    /// Like [#read], but with the lower limit of nesting that schemas have.
    public static Object readSchema(String text) {
        return read(OF_SCHEMAS, text);
    }

    /// Like [#readSchema], but allows Java-style comments.
    public static Object readCommented(String text) {
        return read(COMMENTED, text);
    }

    /// Like [#read], but allows `NaN`, `Infinity` and `-Infinity`, which Python writes. Each becomes a `Double`.
    public static Object readRecord(String text) {
        return read(OF_RECORDS, text);
    }

    /// Like [#readRecord(String)], for a text that is known to be valid UTF-8.
    public static Object readRecord(byte[] text) {
        try {
            ReusedParser parser = ReusedParser.of(ByteBuffer.wrap(text));
            return only(first(parser), parser.finish());
        } catch (JacksonException e) {
            throw new IllegalArgumentException(complaint(e));
        }
    }

    /// Estimates the most memory that [#read] needs for this UTF-8 text, without parsing it. Depending on the number of
    /// values, that is between two and fifty times the size of the text.
    public static long treeBytes(byte[] json) {
        long bytes = 2L * json.length;
        boolean isInString = false;
        for (int i = 0; i < json.length; i++) {
            byte each = json[i];
            if (each == '"') isInString = !isInString;
            else if (isInString) i += each == '\\' ? 1 : 0;
            else if (each == '{' || each == '[') bytes += CONTAINER_BYTES + VALUE_BYTES;
            else if (each == ',' || each == ':') bytes += VALUE_BYTES;
        }
        return bytes;
    }

    private static Object read(JsonFactory factory, String text) {
        try (JsonParser parser = factory.createParser(ObjectReadContext.empty(), text)) {
            return only(first(parser), parser.nextToken() == null);
        } catch (JacksonException e) {
            throw new IllegalArgumentException(complaint(e));
        }
    }

    private static Object first(JsonParser parser) {
        if (parser.nextToken() == null) throw new IllegalArgumentException("malformed JSON: the text is empty");
        return value(parser);
    }

    private static Object only(Object value, boolean isLast) {
        if (isLast) return value;
        throw new IllegalArgumentException("malformed JSON: the text contains more than one value");
    }

    /// What a parser has found wrong and where, in words for users.
    public static String complaint(JacksonException e) {
        if (e instanceof StreamConstraintsException) return reason(e);
        String where = e.getLocation() == null ? ""
                : " at line " + e.getLocation().getLineNr() + ", column " + e.getLocation().getColumnNr();
        return "malformed JSON" + where + ": " + reason(e);
    }

    /// What a parser has found wrong, without its advice to programmers.
    public static String reason(JacksonException e) {
        return ADVICE.matcher(e.getOriginalMessage()).replaceFirst("");
    }

    /// Reads the value at whose start the parser is, and leaves the parser at its end.
    public static Object value(JsonParser parser) {
        return switch (parser.currentToken()) {
            case START_OBJECT -> {
                var map = new LinkedHashMap<String, Object>();
                while (parser.nextToken() != JsonToken.END_OBJECT) {
                    String name = parser.currentName();
                    parser.nextToken();
                    map.put(name, value(parser));
                }
                yield map;
            }
            case START_ARRAY -> {
                List<Object> list = new ArrayList<>();
                while (parser.nextToken() != JsonToken.END_ARRAY) list.add(value(parser));
                yield list;
            }
            case VALUE_NUMBER_INT -> parser.getNumberType() == JsonParser.NumberType.BIG_INTEGER ? number(parser)
                    : BigDecimal.valueOf(parser.getLongValue());
            case VALUE_NUMBER_FLOAT -> isNotFinite(parser) ? Double.valueOf(parser.getDoubleValue()) : number(parser);
            case VALUE_TRUE -> true;
            case VALUE_FALSE -> false;
            case VALUE_NULL -> null;
            default -> parser.getString();
        };
    }

    /// Whether the current token is `NaN` or an infinity, without quotes.
    public static boolean isNotFinite(JsonParser parser) {
        if (parser.currentToken() != JsonToken.VALUE_NUMBER_FLOAT) return false;
        return parser.getStringCharacters()[parser.getStringOffset() + parser.getStringLength() - 1] > '9';
    }

    /// Unlike the parser's own skipping, this refuses the numbers that [#number] refuses.
    public static void skip(JsonParser parser) {
        if (parser.currentToken() == JsonToken.VALUE_NUMBER_FLOAT && !isNotFinite(parser)) number(parser);
        if (!parser.currentToken().isStructStart()) return;
        while (!parser.nextToken().isStructEnd()) skip(parser);
    }

    /// As `BigDecimal` reads a number, except that `-0.0` keeps its sign.
    public static BigDecimal number(String text) {
        return number(text.toCharArray(), 0, text.length());
    }

    /// As [#number(String)], for the finite number at which the parser is.
    public static BigDecimal number(JsonParser parser) {
        return number(parser.getStringCharacters(), parser.getStringOffset(), parser.getStringLength());
    }

    /// As [#number(String)], for a part of an array.
    public static BigDecimal number(char[] chars, int from, int length) {
        var number = new BigDecimal(chars, from, length);
        if (number.signum() == 0 && number.scale() > 0 && chars[from] == '-') number = new NegativeZero(number);
        if (Math.abs((long) number.scale()) <= EXPONENT_MAX) return number;
        var text = new String(chars, from, length);
        throw new IllegalArgumentException("the exponent of " + text + " exceeds " + EXPONENT_MAX);
    }

    /// Returns compact JSON. Numbers of any class are accepted; NaN and the infinities become strings. A
    /// [SerializableString] is taken as JSON that is written already.
    public static String write(Object value) {
        return write(STRICT, value);
    }

    /// Like [#write(Object)], but writes NaN and the infinities without quotes, as Python does.
    public static String writeRecord(Object value) {
        return write(OF_RECORDS, value);
    }

    private static String write(JsonFactory factory, Object value) {
        var text = new StringWriter();
        try (JsonGenerator json = factory.createGenerator(ObjectWriteContext.empty(), text)) {
            write(json, value);
        }
        return withHalvesEscaped(text.toString());
    }

    /// Returns a generator that writes as [#write(Object)] does, but for [#withHalvesEscaped].
    public static JsonGenerator generator(StringWriter text) {
        return STRICT.createGenerator(ObjectWriteContext.empty(), text);
    }

    /// Programs that cut a string in the middle of an emoji write half of a surrogate pair. JSON can hold that as an
    /// escape, but UTF-8 has no bytes for it.
    public static String withHalvesEscaped(String json) {
        if (!hasSurrogates(json)) return json;
        StringBuilder escaped = null;
        int copied = 0;
        // This loop has no calls. Those that the compiler did not inline took a quarter of the time of decoding.
        char[] chars = json.toCharArray();
        for (int at = 0; at < chars.length; at++) {
            char each = chars[at];
            if (each < Character.MIN_SURROGATE || each > Character.MAX_SURROGATE) continue;
            if (json.codePointAt(at) != each) {
                at++;
                continue;
            }
            if (escaped == null) escaped = new StringBuilder();
            escaped.append(json, copied, at).append("\\u").append(Integer.toHexString(each));
            copied = at + 1;
        }
        return escaped == null ? json : escaped.append(json, copied, json.length()).toString();
    }

    /// Looks at arrays, because the compiler may leave a call for each character of a string. That took a third of the
    /// time of decoding Avro.
    private static boolean hasSurrogates(String text) {
        char[] piece = new char[Math.min(text.length(), PIECE_CHARS)];
        for (int from = 0; from < text.length(); from += piece.length) {
            text.getChars(from, Math.min(text.length(), from + piece.length), piece, 0);
            for (char each : piece) if (each >= Character.MIN_SURROGATE && each <= Character.MAX_SURROGATE) return true;
        }
        return false;
    }

    /// Writes a value to a Jackson generator of any format.
    public static void write(JsonGenerator json, Object value) {
        switch (value) {
            case null -> json.writeNull();
            case Map<?, ?> map -> {
                json.writeStartObject();
                map.forEach((name, each) -> write(json.writeName(name.toString()), each));
                json.writeEndObject();
            }
            case Collection<?> list -> {
                json.writeStartArray();
                for (Object each : list) write(json, each);
                json.writeEndArray();
            }
            case SerializableString written -> json.writeRawValue(written);
            case Boolean flag -> json.writeBoolean(flag);
            case byte[] bytes -> json.writeBinary(bytes);
            case BigDecimal number -> json.writeNumber(number);
            case BigInteger number -> json.writeNumber(number);
            case Double number -> json.writeNumber(number);
            case Float number -> json.writeNumber(number);
            case Number number -> json.writeNumber(number.longValue());
            default -> json.writeString(value.toString());
        }
    }

    /// The same value with the names of all objects in alphabetical order.
    public static Object sorted(Object value) {
        if (value instanceof List<?> list) {
            var items = new ArrayList<Object>(list.size());
            for (Object each : list) items.add(sorted(each));
            return items;
        }
        if (!(value instanceof Map<?, ?> map)) return value;
        var sorted = new TreeMap<String, Object>();
        map.forEach((name, each) -> sorted.put((String) name, sorted(each)));
        return sorted;
    }

    /// Builds a mutable object from alternating names and values. Null values are left out.
    public static Map<String, Object> object(Object... pairs) {
        var object = new LinkedHashMap<String, Object>();
        for (int i = 0; i < pairs.length; i += 2) if (pairs[i + 1] != null) object.put((String) pairs[i], pairs[i + 1]);
        return object;
    }
}
