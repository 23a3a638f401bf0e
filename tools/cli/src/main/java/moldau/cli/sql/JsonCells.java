package moldau.cli.sql;

import java.io.StringWriter;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.LocalTime;
import java.time.temporal.ChronoUnit;
import java.util.BitSet;
import java.util.HashSet;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.regex.Pattern;
import moldau.records.format.DataType;
import moldau.records.format.TimeText;
import moldau.records.json.PlainJson;
import tools.jackson.core.JsonGenerator;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.core.ObjectReadContext;
import tools.jackson.core.ObjectWriteContext;
import tools.jackson.core.json.JsonFactory;
import tools.jackson.core.json.JsonReadFeature;

/// Converts JSON values to cells if the column's type can hold them without loss. This class defines which values fit a
/// type.
final class JsonCells {
    static final JsonFactory JSON = JsonFactory.builder().disable(JsonFactory.Feature.CHARSET_DETECTION)
            .enable(JsonReadFeature.ALLOW_NON_NUMERIC_NUMBERS).build();

    /// A decimal number with at most this many digits round-trips through a double.
    static final int EXACT_DIGITS_MAX = 15;
    /// Protobuf's JSON puts 64-bit numbers in quotes.
    private static final Pattern QUOTED_INTEGER = Pattern.compile("-?\\d{1,20}");
    private static final Set<String> NOT_FINITE = Set.of("NaN", "Infinity", "-Infinity");

    private JsonCells() {}

    /// @param parser at the start of a value that is not null. It is left at the end of the value.
    /// @param declared by the record's own schema
    /// @return null if the value does not fit
    static Object of(JsonParser parser, SqlType type, DataType declared) {
        if (takesDecimals(type) && isSpelledDecimal(parser, declared)) {
            return asDecimal(parser, declared, (number, exact) -> of(number, type, exact));
        }
        Object cell;
        if (parser.currentToken().isStructStart()) {
            var text = new StringWriter();
            boolean isText = type instanceof ColumnType single && single.isText();
            try (JsonGenerator out = JSON.createGenerator(ObjectWriteContext.empty(), text)) {
                if (!copy(parser, isText ? ColumnType.JSON : type, declared, out)) return null;
            }
            cell = text.toString();
        } else {
            cell = single(parser, type, declared);
        }
        return cell instanceof String text ? text.getBytes(StandardCharsets.UTF_8) : cell;
    }

    private static boolean takesDecimals(SqlType type) {
        return type instanceof SqlType.Decimal || type == ColumnType.ROUNDED_REAL
                || type == ColumnType.TEXT_AND_NUMBERS;
    }

    /// Whether the current value is a decimal that its schema may spell as bytes or as an object.
    static boolean isSpelledDecimal(JsonParser parser, DataType declared) {
        return declared.logical() instanceof DataType.Logical logical && logical.isDecimal()
                && parser.currentToken() != JsonToken.VALUE_NULL;
    }

    /// Reads such a value, and gives `reader` the number in its place. A value that is no number becomes a text.
    static <T> T asDecimal(JsonParser parser, DataType declared, BiFunction<JsonParser, DataType, T> reader) {
        Object value = PlainJson.value(parser);
        String json = declared.logical().meaningOf(value) instanceof BigDecimal exact ? digits(exact)
                : PlainJson.write(PlainJson.write(value));
        if (json.charAt(0) != '"' && json.length() >= JSON.streamReadConstraints().getMaxNumberLength()) {
            json = PlainJson.write(json);
        }
        try (JsonParser number = JSON.createParser(ObjectReadContext.empty(), json)) {
            number.nextToken();
            return reader.apply(number, new DataType.Decimal(SqlType.Decimal.DIGITS_MAX, 0));
        }
    }

    /// Debezium gives PostgreSQL's negative scales as ones near 2,048, and fills the values up with zeros.
    private static String digits(BigDecimal number) {
        return (number.scale() > SqlType.Decimal.DIGITS_MAX ? number.stripTrailingZeros() : number).toPlainString();
    }

    /// As [#of], for a value that is no object or list. A text is returned as a `String`.
    static Object single(JsonParser parser, SqlType type, DataType declared) {
        JsonToken token = parser.currentToken();
        String text = PlainJson.isNotFinite(parser) ? Double.toString(parser.getDoubleValue()) : parser.getString();
        if (type instanceof SqlType.Decimal decimal) {
            BigDecimal number = isNumber(parser, declared) ? exact(text) : null;
            return number != null && decimal.holds(number) ? number.toPlainString() : null;
        }
        if (!(type instanceof ColumnType single)) return null;
        return switch (single) {
            case UNKNOWN, MISSING, UUID, JSON -> null;
            case BOOLEAN -> token.isBoolean() ? token == JsonToken.VALUE_TRUE : null;
            case INTEGER -> token != JsonToken.VALUE_NUMBER_FLOAT && isNumber(parser, declared) ? integer(text) : null;
            case REAL -> isNumber(parser, declared) ? real(text) : null;
            case ROUNDED_REAL -> isNumber(parser, declared) ? Double.valueOf(text) : null;
            case DATE, LOCAL_TIME, TIME, NANO_TIME, CUT_TIME -> isText(declared) ? null : single.timeCell(text);
            case TIME_OF_DAY -> TimeText.timeOfDay(text) instanceof LocalTime time && time.getNano() % 1_000 == 0
                    ? text : null;
            case TEXT, TEXT_AND_TIMES -> token.isNumeric() ? null : text;
            case TEXT_AND_NUMBERS, ANY_JSON -> text;
        };
    }

    private static boolean isText(DataType declared) {
        for (DataType each : declared.branches()) if (each.spelled() == DataType.Simple.TEXT) return true;
        return false;
    }

    /// Whether the current value is a number. A quoted number counts only if the schema declares a numeric type.
    static boolean isNumber(JsonParser parser, DataType declared) {
        if (parser.currentToken() != JsonToken.VALUE_STRING) return parser.currentToken().isNumeric();
        return !isText(declared) && declared.branches().stream().anyMatch(DataType::isNumber)
                && (NOT_FINITE.contains(parser.getString()) || QUOTED_INTEGER.matcher(parser.getString()).matches());
    }

    /// Parses a number exactly. Returns null if it is not finite or its exponent is too large.
    static BigDecimal exact(String number) {
        try {
            return PlainJson.number(number);
        } catch (IllegalArgumentException _) {
            return null;
        }
    }

    private static Long integer(String number) {
        try {
            return Long.valueOf(number);
        } catch (NumberFormatException _) {
            return null;
        }
    }

    /// Parses a double, or returns null if that would lose precision. Programs print the same double with different
    /// numbers of digits, and each such spelling is accepted.
    static Double real(String number) {
        double near = Double.parseDouble(number);
        boolean isNormal = Double.isFinite(near) && Math.abs(near) >= Double.MIN_NORMAL;
        if (isNormal && number.length() <= EXACT_DIGITS_MAX) return near;
        String shortest = Double.toString(near);
        if (shortest.equals(number)) return near;
        BigDecimal exact = exact(number);
        if (exact == null || Double.isInfinite(near)) return null;
        if (exact.compareTo(new BigDecimal(shortest)) == 0) return near;
        return new BigDecimal(near).subtract(exact).abs().multiply(BigDecimal.TWO).compareTo(exact.ulp()) <= 0
                ? near : null;
    }

    /// Writes a value so that DuckDB converts it to the type without loss. It always reads to the end of the value.
    ///
    /// @return whether all of the value fits
    private static boolean copy(JsonParser in, SqlType type, DataType declared, JsonGenerator out) {
        JsonToken token = in.currentToken();
        if (token == JsonToken.VALUE_NULL || type == ColumnType.ANY_JSON
                || type == ColumnType.JSON && token.isStructStart()) {
            out.copyCurrentStructureExact(in);
            return true;
        }
        return switch (type) {
            case StructType struct when token == JsonToken.START_OBJECT -> copyStruct(in, struct, declared, out);
            case SqlType.MapOf map when token == JsonToken.START_OBJECT -> copyMap(in, map, declared, out);
            case SqlType.ListOf list when token == JsonToken.START_ARRAY -> copyList(in, list, declared, out);
            default -> copySingle(in, type, declared, out);
        };
    }

    private static boolean copySingle(JsonParser in, SqlType type, DataType declared, JsonGenerator out) {
        if (takesDecimals(type) && isSpelledDecimal(in, declared)) {
            return asDecimal(in, declared, (number, exact) -> copySingle(number, type, exact, out));
        }
        Object cell = in.currentToken().isStructStart() ? null : single(in, type, declared);
        if (cell instanceof Long count && type != ColumnType.INTEGER) {
            cell = Instant.EPOCH.plus(count, type == ColumnType.NANO_TIME ? ChronoUnit.NANOS : ChronoUnit.MICROS);
        }
        in.skipChildren();
        PlainJson.write(out, cell);
        return cell != null;
    }

    private static boolean copyStruct(JsonParser in, StructType type, DataType declared, JsonGenerator out) {
        boolean fits = true;
        var written = new BitSet();
        out.writeStartObject();
        for (String name; (name = in.nextName()) != null; in.skipChildren()) {
            in.nextToken();
            StructType.Member member = type.members().get(name);
            if (member == null) {
                fits &= type.selection().field(name) == null;
            } else if (!written.get(member.position())) {
                written.set(member.position());
                fits &= copy(in, member.type(), declared.field(name), out.writeName(member.name()));
            }
        }
        // DuckDB's from_json_strict requires every field, so missing fields are written as explicit nulls.
        for (StructType.Member each : type.members().values()) {
            if (!written.get(each.position())) out.writeNullProperty(each.name());
        }
        out.writeEndObject();
        return fits;
    }

    private static boolean copyMap(JsonParser in, SqlType.MapOf type, DataType declared, JsonGenerator out) {
        boolean fits = true;
        var written = new HashSet<String>();
        out.writeStartObject();
        for (String name; (name = in.nextName()) != null; in.skipChildren()) {
            in.nextToken();
            if (written.add(name)) fits &= copy(in, type.element(), declared.field(name), out.writeName(name));
        }
        out.writeEndObject();
        return fits;
    }

    private static boolean copyList(JsonParser in, SqlType.ListOf type, DataType declared, JsonGenerator out) {
        boolean fits = true;
        DataType element = declared.element();
        out.writeStartArray();
        while (in.nextToken() != JsonToken.END_ARRAY) fits &= copy(in, type.element(), element, out);
        out.writeEndArray();
        return fits;
    }
}
