package moldau.sql;

import java.io.StringWriter;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Pattern;
import moldau.records.format.NamedRecord;
import moldau.records.format.TimeValue;
import moldau.records.format.ValueTree;
import moldau.records.json.PlainJson;
import moldau.sql.SqlType.Simple;
import tools.jackson.core.JsonGenerator;

/// Spells values as their [SqlType#carrier] takes them. A value fits its type, which [TypeSurvey] has found from the
/// same records. Thread-safe.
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

    /// @param value as in a [ValueTree], which may be changed
    /// @return null, a `Boolean`, a `Long`, a `Double`, or the UTF-8 of a text
    Object of(SqlType type, Object value) {
        if (value == null) return null;
        Object cell = type.isNested() ? json(carried(type, value)) : carried(type, value);
        return cell instanceof String text ? text.getBytes(StandardCharsets.UTF_8) : cell;
    }

    private Object carried(SqlType type, Object value) {
        if (value == null) return null;
        return switch (type) {
            case Simple.BOOLEAN, Simple.BIGINT -> value;
            case Simple.JSON -> json(ValueTree.spelled(value));
            case Simple.VARCHAR -> ValueTree.spelled(value);
            case SqlType.SomeTimes _ -> ValueTree.spelled(value);
            case SqlType.Real _ -> real(type, (Number) value);
            case SqlType.Decimal _ -> value instanceof TimeValue span ? seconds(span).toPlainString()
                    : value instanceof BigDecimal number ? number.toPlainString() : value.toString();
            case Simple _ -> time(value instanceof String text ? TimeValue.parse(text) : (TimeValue) value);
            case SqlType.ListOf list -> ((List<?>) value).stream().map(each -> carried(list.element(), each)).toList();
            case SqlType.MapOf map -> {
                var entries = new LinkedHashMap<Object, Object>((Map<?, ?>) value);
                entries.replaceAll((_, each) -> carried(map.element(), each));
                yield entries;
            }
            case SqlType.Struct struct -> members(struct, (Map<?, ?>) value);
        };
    }

    private Map<String, Object> members(SqlType.Struct struct, Map<?, ?> fields) {
        var members = new LinkedHashMap<String, Object>();
        if (fields instanceof NamedRecord record && struct.members().containsKey(NamedRecord.TYPE_FIELD)) {
            members.put(NamedRecord.TYPE_FIELD, record.name());
        }
        fields.forEach((field, each) -> {
            SqlType.Member member = struct.members().get(field);
            members.put(member.name(), carried(member.type(), each));
        });
        return members;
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
