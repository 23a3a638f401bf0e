package moldau.records.format;

import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Pattern;
import moldau.records.format.DataType.Simple;
import moldau.records.format.TimeValue.Kind;
import moldau.records.format.ValueType.Decimal;

/// The part of a [ValuePlan] for values without parts: what a stored number, text or byte string means. A value that
/// is not of its declared type stays as it is.
final class ScalarPlan {
    private static final Pattern DIGITS = Pattern.compile("-?\\d{1,80}(\\.\\d{1,80})?");
    private static final List<String> NOT_FINITE = List.of("NaN", "Infinity", "-Infinity");

    /// Whether the schema is Avro's, in which a number counts the units of a time.
    final boolean countsTimes;
    /// The type by which the values are understood.
    final DataType type;
    /// Whether these values mean what they are, so that they need not be boxed for [#meant].
    final boolean keepsIntegers;
    final boolean keepsTexts;
    final boolean keepsBooleans;
    final boolean keepsDoubles;
    final boolean keepsDecimals;
    private final Declaration written;
    private final Declaration latest;
    /// Protobuf encodes enums and booleans as it does integers, so a later version may change between them.
    private final boolean isRenumbered;

    ScalarPlan(Declaration written, Declaration latest, boolean countsTimes) {
        this.written = written;
        this.latest = latest;
        this.countsTimes = countsTimes;
        isRenumbered = latest.number() > 0 && isInteger(written) && isInteger(latest)
                && !(written.type().isNumber() && latest.type().isNumber())
                && !(written.type() == latest.type() && written.symbols().equals(latest.symbols()));
        type = isRenumbered || isPromoted(written.type(), latest.type()) ? latest.type() : written.type();
        keepsIntegers = !isRenumbered && (type == Simple.ANY || type == Simple.INT32 || type == Simple.INT64);
        keepsTexts = !isRenumbered && (type == Simple.ANY || type == Simple.TEXT);
        keepsBooleans = !isRenumbered && (type == Simple.ANY || type == Simple.BOOLEAN);
        keepsDoubles = type == Simple.ANY || type == Simple.DOUBLE;
        keepsDecimals = type == Simple.ANY;
    }

    static boolean isInteger(Declaration place) {
        DataType type = place.type();
        return type == Simple.BOOLEAN || !place.symbols().isEmpty()
                || type.isNumber() && type != Simple.FLOAT && type != Simple.DOUBLE;
    }

    /// Whether the latest version says what these values are. Otherwise they keep the meaning they were written with.
    private static boolean isPromoted(DataType from, DataType to) {
        boolean isTime = to == Simple.DATE || to instanceof DataType.Time;
        return switch (from) {
            case Simple.INT32, Simple.INT64 -> to == Simple.FLOAT || to == Simple.DOUBLE || isTime
                    || to instanceof DataType.Logical logical && logical.type().isCount();
            case Simple.TEXT -> to == Simple.BYTES || isTime || to.logical() != null && to.spelled() == from;
            case Simple.BYTES -> to == Simple.TEXT || to instanceof DataType.Decimal
                    || to.logical() != null && to.spelled() == from;
            default -> false;
        };
    }

    /// @param branch of the written type
    ValueType typeOf(DataType branch) {
        if (branch == Simple.INT32 && latest.type() == Simple.INT64) return ValueType.Simple.INT64;
        return switch (branch == written.type() ? type : branch) {
            case Simple.ANY -> ValueType.Simple.UNKNOWN;
            case Simple.DATE -> ValueType.Time.DATE;
            case Simple simple -> ValueType.Simple.valueOf(simple.name());
            case DataType.Decimal(int precision, int scale) -> decimal(precision, scale);
            case DataType.Time time -> new ValueType.Time(time.kind(), time.digits());
            case DataType.Logical logical -> logical.isDecimal() ? decimal(Decimal.USUAL_DIGITS_MAX, logical.scale())
                    : logical.type().timeType();
            default -> ValueType.Simple.UNKNOWN;
        };
    }

    /// Debezium gives PostgreSQL's negative scales as ones near 2,048, and fills the values up with zeros.
    private static Decimal decimal(int precision, Integer scale) {
        boolean varies = scale == null || scale < 0 || scale > Decimal.USUAL_DIGITS_MAX;
        return varies ? Decimal.VARYING : new Decimal(precision, scale);
    }

    /// @param stored a leaf of a [ValueTree]
    /// @param isReversible whether the result must encode to the same bytes again
    Object meant(Object stored, boolean isReversible) {
        if (isRenumbered) return renumbered(stored);
        if (type instanceof DataType.Logical logical) return meant(logical, stored, isReversible);
        if (type instanceof DataType.OneOf union) return isReversible ? stored : inUnion(stored, union);
        return isReversible && type == written.type() ? stored : Objects.requireNonNullElse(as(type, stored), stored);
    }

    static Object meant(DataType.Logical type, Object stored, boolean isReversible) {
        // A `google.type.Date` of which no part is set is no date.
        boolean isUnset = type.type() == LogicalType.DATE_PARTS && stored instanceof Map<?, ?> parts
                && parts.values().stream().allMatch(each -> each instanceof Long part && part == 0);
        if (isUnset && !isReversible) return null;
        Object meant = type.meant(stored);
        if (meant == null || isReversible && !type.spells(meant, stored)) return stored;
        return isReversible || !(meant instanceof BigDecimal number) ? meant : trimmed(number);
    }

    private static BigDecimal trimmed(BigDecimal number) {
        BigDecimal shorter = number.scale() > Decimal.USUAL_DIGITS_MAX ? number.stripTrailingZeros() : number;
        return shorter.scale() < 0 ? shorter.setScale(0) : shorter;
    }

    /// A value that a branch holds as it is does not belong to another.
    private Object inUnion(Object stored, DataType.OneOf union) {
        Object meant = stored;
        for (DataType each : union.withoutRecords()) {
            boolean holds = stored instanceof String ? each == Simple.TEXT : stored instanceof byte[]
                    ? each == Simple.BYTES : each.logical() == null && each.isNumber();
            if (holds) return stored;
            Object own = each instanceof DataType.Logical logical ? meant(logical, stored, false) : as(each, stored);
            if (meant == stored && own != null) meant = own;
        }
        return meant;
    }

    /// Returns null if the value is of this type already, or cannot be.
    private Object as(DataType wanted, Object stored) {
        return switch (wanted) {
            case Simple.INT32, Simple.INT64 -> whole(stored);
            case Simple.FLOAT, Simple.DOUBLE -> real(stored, wanted == Simple.FLOAT);
            // Protobuf has the number of a symbol that the schema lacks.
            case Simple.TEXT -> stored instanceof byte[] bytes ? new String(bytes, StandardCharsets.UTF_8)
                    : written.symbols().isEmpty() ? null : stored.toString();
            case Simple.BYTES -> stored instanceof String text ? bytes(text) : null;
            case Simple.DATE -> time(Kind.DATE, Duration.ofDays(1), stored);
            case DataType.Time time ->
                    time(time.kind(), Duration.ofNanos(Math.powExact(10L, 9 - time.digits())), stored);
            case DataType.Decimal decimal when stored instanceof byte[] bytes ->
                    LogicalType.DECIMAL_BYTES.meaningOf(bytes, decimal.scale());
            case DataType.Decimal _ -> exact(stored) instanceof BigDecimal number ? trimmed(number) : null;
            default -> null;
        };
    }

    private static BigDecimal exact(Object stored) {
        return switch (stored) {
            case BigDecimal number -> number;
            case Long number -> BigDecimal.valueOf(number);
            case Double number when Double.isFinite(number) -> BigDecimal.valueOf(number);
            case String text when DIGITS.matcher(text).matches() -> new BigDecimal(text);
            default -> null;
        };
    }

    /// Only Protobuf's JSON has integers in quotes.
    private Long whole(Object stored) {
        try {
            boolean isText = stored instanceof String && written.number() == 0;
            return !isText && exact(stored) instanceof BigDecimal number ? number.longValueExact() : null;
        } catch (ArithmeticException _) {
            return null;
        }
    }

    private static Object real(Object stored, boolean isFloat) {
        if (stored instanceof String text) return NOT_FINITE.contains(text) ? Double.valueOf(text) : null;
        if (!(exact(stored) instanceof BigDecimal number) || !JsonReading.fitsDouble(number)) return null;
        if (isFloat && Float.isFinite(number.floatValue())) return number.floatValue();
        return number.doubleValue();
    }

    /// A string of Avro or Protobuf that has become bytes is its UTF-8. Otherwise the text is JSON's, in Base64.
    private byte[] bytes(String text) {
        try {
            return written.type() == Simple.TEXT ? text.getBytes(StandardCharsets.UTF_8)
                    : Base64.getDecoder().decode(text);
        } catch (IllegalArgumentException _) {
            return null;
        }
    }

    private TimeValue time(Kind kind, Duration unit, Object stored) {
        if (stored instanceof String text) return TimeValue.parse(kind, text);
        if (!countsTimes || !(whole(stored) instanceof Long count)) return null;
        return kind == Kind.DATE && count != count.intValue() ? null : TimeValue.of(kind, unit.multipliedBy(count));
    }

    private Object renumbered(Object stored) {
        Long number = switch (stored) {
            case Boolean flag -> flag ? 1L : 0L;
            case String symbol when written.symbols().containsKey(symbol) -> (long) written.symbols().get(symbol);
            default -> whole(stored);
        };
        if (number == null) return stored;
        if (type == Simple.BOOLEAN) return number != 0;
        if (type.isNumber()) return number;
        if (latest.symbols().get(stored.toString()) instanceof Integer own && own.longValue() == number) return stored;
        return latest.symbols().entrySet().stream().filter(each -> each.getValue().longValue() == number)
                .map(Map.Entry::getKey).findFirst().orElse(stored.toString());
    }
}
