package moldau.sql;

import java.io.StringWriter;
import java.math.BigDecimal;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import moldau.records.format.TimeValue;
import moldau.records.format.ValueTree;
import moldau.records.json.PlainJson;
import moldau.sql.SqlType.Simple;
import tools.jackson.core.JsonGenerator;

/// Spells values as their [SqlType#carrier] takes them. A value fits its type, which [TypeSurvey] has checked.
/// Thread-safe.
final class Cells {
    private static final Pattern NAN_FIELD = Pattern.compile("\"([^\"]*+)\"\\s*:\\s*\"?NaN\\b");
    /// Values that have data as their names must not fill the heap.
    private static final int NAMES_MAX = 10_000;

    /// The fields in which a value was NaN.
    final Set<SqlType> withNaN = ConcurrentHashMap.newKeySet();
    /// The names of the fields, at any level, that were NaN in a whole value.
    final Set<String> withNaNInText = ConcurrentHashMap.newKeySet();

    /// Returns the text of a whole value unchanged, and notes its NaNs.
    String ofWhole(String text) {
        if (text != null && text.contains("NaN") && withNaNInText.size() < NAMES_MAX) {
            NAN_FIELD.matcher(text).results().forEach(each -> withNaNInText.add(each.group(1)));
        }
        return text;
    }

    /// Returns what turns a value of a type that is not nested into a `Boolean`, a `Long`, a `Double` or a `String`.
    /// The value is as in a [ValueTree], is not null, and may be changed.
    UnaryOperator<Object> spelling(SqlType type) {
        return switch (type) {
            case Simple.BOOLEAN, Simple.BIGINT -> value -> value;
            case Simple.JSON -> value -> json(ValueTree.spelled(value));
            case Simple.VARCHAR -> Cells::text;
            case SqlType.SomeTimes _ -> Cells::text;
            case SqlType.Real _ -> value -> real(type, (Number) value);
            case SqlType.Counted(SqlType.Decimal(int _, int scale)) -> value -> units(value, scale);
            case SqlType.Counted _ -> value -> micros(timeOf(value));
            case SqlType.Decimal _ -> value -> value instanceof TimeValue span ? seconds(span).toPlainString()
                    : value instanceof BigDecimal number ? number.toPlainString() : value.toString();
            case Simple _ -> value -> time(timeOf(value));
            case SqlType.ListOf _, SqlType.MapOf _, SqlType.Struct _ -> throw new AssertionError(type);
        };
    }

    private static Object text(Object value) {
        return value instanceof String ? value : ValueTree.spelled(value);
    }

    private static long units(Object value, int scale) {
        BigDecimal number = value instanceof Long whole ? BigDecimal.valueOf(whole) : (BigDecimal) value;
        return number.movePointRight(scale).longValue();
    }

    private static TimeValue timeOf(Object value) {
        return value instanceof String text ? TimeValue.parse(text) : (TimeValue) value;
    }

    private static long micros(TimeValue time) {
        return time.seconds() * 1_000_000 + time.nanos() / 1_000;
    }

    private Double real(SqlType type, Number number) {
        // The float 0.1 is to be the double 0.1, and not 0.10000000149011612.
        double real = number instanceof Float ? Double.parseDouble(number.toString()) : number.doubleValue();
        if (Double.isNaN(real)) withNaN.add(type);
        return real;
    }

    private static BigDecimal seconds(TimeValue span) {
        return BigDecimal.valueOf(span.seconds()).add(BigDecimal.valueOf(span.nanos(), 9));
    }

    /// DuckDB reads ISO 8601, except for durations and the sign of a year with five digits.
    private static String time(TimeValue time) {
        if (time.kind() == TimeValue.Kind.DURATION) return seconds(time).movePointRight(6).toBigInteger() + " us";
        String text = time.toString();
        return text.startsWith("+") ? text.substring(1) : text;
    }

    /// Half of a surrogate pair is left to the encoder of UTF-8, because DuckDB refuses its escape.
    private static String json(Object value) {
        var text = new StringWriter();
        try (JsonGenerator out = PlainJson.generator(text)) {
            PlainJson.write(out, value);
        }
        return text.toString();
    }
}
