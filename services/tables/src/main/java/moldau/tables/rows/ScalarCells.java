package moldau.tables.rows;

import java.math.BigDecimal;
import java.math.MathContext;
import java.math.RoundingMode;
import java.nio.charset.StandardCharsets;
import moldau.records.format.TimeValue;
import moldau.records.format.ValueType;
import moldau.records.format.ValueType.Simple;
import moldau.tables.columns.InfiniteTimes;
import org.apache.iceberg.types.Type;
import org.apache.iceberg.types.Types;

/// The cells for values that have no parts.
final class ScalarCells {
    private static final long MICROS = 1_000_000;
    /// A double keeps any number with this many digits.
    private static final int DOUBLE_DIGITS = 15;
    /// About 290,000 years, which is a little less than 64 bits of microseconds hold.
    static final long SECONDS_MAX = 9_150_000_000_000L;

    /// The class of the values that are of their declared type, and that type in words.
    private record Expected(Class<?> held, String words) {}

    private ScalarCells() {}

    /// @param path names the field in errors
    static Cell of(ValueType declared, Type column, String path) {
        Expected expected = expected(declared);
        Cell cell = switch (column) {
            case Types.BooleanType _ when declared == Simple.BOOLEAN -> ScalarCells::flag;
            case Types.IntegerType _, Types.LongType _ when declared.isNumber() ->
                    integer(declared == Simple.INT32, expected, path);
            case Types.FloatType _, Types.DoubleType _ when declared.isNumber() -> real(declared == Simple.FLOAT, path);
            case Types.DecimalType type when declared.isNumber() -> decimal(type, path);
            case Types.StringType _ when declared != Simple.BYTES && expected.held != Object.class -> ScalarCells::text;
            case Types.BinaryType _ when declared == Simple.BYTES || declared == Simple.TEXT -> ScalarCells::binary;
            case Types.DateType _, Types.TimestampType _ when declared instanceof ValueType.Time time
                    && time.kind().hasDate() -> dated(column instanceof Types.DateType, expected, path);
            default -> (value, _) -> {
                throw Misfit.of(path, "a " + column, value);
            };
        };
        return (value, out) -> {
            if (!expected.held.isInstance(value)) throw Misfit.of(path, expected.words, value);
            return cell.write(value, out);
        };
    }

    private static Expected expected(ValueType declared) {
        return switch (declared) {
            case Simple.BOOLEAN -> new Expected(Boolean.class, "true or false");
            case Simple.INT32 -> new Expected(Long.class, "an integer of 32 bits");
            case Simple.INT64 -> new Expected(Long.class, "an integer of 64 bits");
            case Simple.FLOAT, Simple.DOUBLE -> new Expected(Number.class, "a number");
            case Simple.TEXT -> new Expected(String.class, "a string");
            case Simple.BYTES -> new Expected(byte[].class, "bytes in Base64");
            case ValueType.Decimal _ -> new Expected(BigDecimal.class, "a decimal");
            case ValueType.Time time -> new Expected(TimeValue.class, words(time.kind()));
            default -> new Expected(Object.class, "anything");
        };
    }

    private static String words(TimeValue.Kind kind) {
        return switch (kind) {
            case DATE -> "a date";
            case LOCAL_DATE_TIME -> "a timestamp without a time zone";
            case INSTANT -> "a timestamp with a time zone";
            case TIME_OF_DAY -> "a time of day";
            case DURATION -> "a duration";
        };
    }

    private static Object flag(Object value, RowFile out) {
        out.flag((Boolean) value);
        return null;
    }

    private static Cell integer(boolean isShort, Expected expected, String path) {
        return (value, out) -> {
            if (!(value instanceof Long number)) throw Misfit.of(path, "an integer", value);
            if (isShort && number != number.intValue()) throw Misfit.of(path, expected.words, value);
            out.number(number);
            return null;
        };
    }

    /// A float is written as the double that it equals.
    private static Cell real(boolean isFloat, String path) {
        return (value, out) -> {
            var number = (Number) value;
            double real = isFloat ? number.floatValue() : number.doubleValue();
            boolean wasInfinite = !(number instanceof BigDecimal) && Double.isInfinite(number.doubleValue());
            if (Double.isInfinite(real) && !wasInfinite) {
                throw Misfit.of(path, isFloat ? "a float" : "a double", number);
            }
            out.ascii(Double.toString(real));
            return isFloat && !(number instanceof Long) || isKept(number, real) ? null : value;
        };
    }

    /// Whether a double gives back all the digits of a number. Some programs print 17 of them for each double.
    private static boolean isKept(Number number, double real) {
        return switch (number) {
            case Long whole -> new BigDecimal(real).compareTo(BigDecimal.valueOf(whole)) == 0;
            case BigDecimal exact -> exact.precision() <= DOUBLE_DIGITS && Math.abs(real) >= Double.MIN_NORMAL
                    || BigDecimal.valueOf(real).compareTo(exact) == 0
                    || new BigDecimal(real).round(new MathContext(exact.precision())).compareTo(exact) == 0;
            default -> true;
        };
    }

    private static Cell decimal(Types.DecimalType type, String path) {
        int scale = type.scale();
        return (value, out) -> {
            BigDecimal number = value instanceof Long whole ? BigDecimal.valueOf(whole)
                    : value instanceof BigDecimal it ? it : null;
            BigDecimal exact = number == null ? null : number.setScale(scale, RoundingMode.DOWN);
            if (exact == null || exact.compareTo(number) != 0 || exact.precision() > type.precision()) {
                throw Misfit.of(path, "a " + type, value);
            }
            // Up to this scale both give the same text, and the first is faster.
            out.text(scale <= 6 ? exact.toString() : exact.toPlainString());
            return null;
        };
    }

    private static Object text(Object value, RowFile out) {
        out.text(value instanceof BigDecimal number ? number.toPlainString() : value.toString());
        return null;
    }

    private static Object binary(Object value, RowFile out) {
        out.binary(value instanceof String text ? text.getBytes(StandardCharsets.UTF_8) : (byte[]) value);
        return null;
    }

    /// Iceberg's timestamps have microseconds, and no infinity.
    private static Cell dated(boolean isDate, Expected expected, String path) {
        return (value, out) -> {
            var given = (TimeValue) value;
            TimeValue time = !given.isInfinite() ? given
                    : TimeValue.of(given.kind(), given.seconds() > 0 ? InfiniteTimes.LAST : InfiniteTimes.FIRST);
            if (Math.abs(time.seconds()) >= SECONDS_MAX) {
                throw Misfit.of(path, expected.words + " that Iceberg can hold", time);
            }
            out.number(isDate ? Math.floorDiv(time.seconds(), TimeValue.DAY_SECONDS)
                    : time.seconds() * MICROS + time.nanos() / 1_000);
            return given.isInfinite() || time.nanos() % 1_000 != 0 ? given : null;
        };
    }
}
