package moldau.tables.rows;

import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.function.BiConsumer;
import moldau.records.format.TimeValue;
import moldau.records.format.ValueType;
import moldau.records.format.ValueType.Simple;
import org.apache.iceberg.types.Type;
import org.apache.iceberg.types.Types;

/// The column for a [ValueType] that has no parts, and the check of its cells. Iceberg's timestamps have microseconds,
/// so finer digits are cut off. Times of day and durations become strings, because several engines have no type for
/// them.
record ScalarColumn(Type type, Cell cell) {
    private static final long MICROS = 1_000_000;
    /// About 290,000 years, which is a little less than 64 bits of microseconds hold.
    static final long SECONDS_MAX = 9_150_000_000_000L;

    /// Returns null if the schema leaves the type open, or allows several.
    ///
    /// @param path names the field in errors
    static ScalarColumn of(ValueType type, String path) {
        return switch (type) {
            case Simple.BOOLEAN -> of(Types.BooleanType.get(), Boolean.class, "true or false", path,
                    (flag, out) -> out.ascii(flag.toString()));
            case Simple.INT32 -> of(Types.IntegerType.get(), Long.class, "an integer of 32 bits", path, (it, out) -> {
                if (it != it.intValue()) throw Misfit.of(path, "an integer of 32 bits", it);
                out.number(it);
            });
            case Simple.INT64 -> of(Types.LongType.get(), Long.class, "an integer of 64 bits", path,
                    (number, out) -> out.number(number));
            case Simple.FLOAT -> real(Types.FloatType.get(), path);
            case Simple.DOUBLE -> real(Types.DoubleType.get(), path);
            case Simple.TEXT -> of(Types.StringType.get(), String.class, "a string", path, (it, out) -> out.text(it));
            case Simple.BYTES ->
                    of(Types.BinaryType.get(), byte[].class, "bytes in Base64", path, (it, out) -> out.binary(it));
            case ValueType.Decimal decimal -> decimal(decimal, path);
            case ValueType.Time time -> time(time.kind(), path);
            default -> null;
        };
    }

    private static <T> ScalarColumn of(Type type, Class<T> held, String expected, String path,
            BiConsumer<T, RowFile> writer) {
        return new ScalarColumn(type, (value, out) -> {
            if (!held.isInstance(value)) throw Misfit.of(path, expected, value);
            writer.accept(held.cast(value), out);
        });
    }

    private static ScalarColumn real(Type type, String path) {
        boolean isFloat = type.typeId() == Type.TypeID.FLOAT;
        return of(type, Number.class, "a number", path, (number, out) -> {
            // A float is written as the double that it equals, so that a column which is widened later agrees.
            double real = isFloat ? number.floatValue() : number.doubleValue();
            boolean wasInfinite = !(number instanceof BigDecimal) && Double.isInfinite(number.doubleValue());
            if (Double.isInfinite(real) && !wasInfinite) throw Misfit.of(path, "a " + type, number);
            out.ascii(Double.toString(real));
        });
    }

    /// A decimal whose scale varies becomes a string with all its digits.
    private static ScalarColumn decimal(ValueType.Decimal declared, String path) {
        if (declared.equals(ValueType.Decimal.VARYING)) {
            return of(Types.StringType.get(), BigDecimal.class, "a decimal", path,
                    (number, out) -> out.text(number.toPlainString()));
        }
        int scale = declared.scale();
        var type = Types.DecimalType.of(Math.min(declared.precision(), ValueType.Decimal.USUAL_DIGITS_MAX), scale);
        return of(type, BigDecimal.class, "a " + type, path, (number, out) -> {
            BigDecimal exact = number.setScale(scale, RoundingMode.DOWN);
            if (exact.compareTo(number) != 0 || exact.precision() > type.precision()) {
                throw Misfit.of(path, "a " + type, number);
            }
            // Up to this scale both give the same text, and the first is faster.
            out.text(scale <= 6 ? exact.toString() : exact.toPlainString());
        });
    }

    private static ScalarColumn time(TimeValue.Kind kind, String path) {
        return switch (kind) {
            case DATE -> dated(Types.DateType.get(), "a date", path);
            case LOCAL_DATE_TIME -> dated(Types.TimestampType.withoutZone(), "a timestamp without a time zone", path);
            case INSTANT -> dated(Types.TimestampType.withZone(), "a timestamp with a time zone", path);
            case TIME_OF_DAY, DURATION -> of(Types.StringType.get(), TimeValue.class,
                    kind == TimeValue.Kind.DURATION ? "a duration" : "a time of day", path,
                    (time, out) -> out.text(time.toString()));
        };
    }

    private static ScalarColumn dated(Type type, String expected, String path) {
        return of(type, TimeValue.class, expected, path, (time, out) -> {
            if (Math.abs(time.seconds()) >= SECONDS_MAX) {
                throw Misfit.of(path, expected + " that Iceberg can hold", time);
            }
            out.number(time.kind() == TimeValue.Kind.DATE ? Math.floorDiv(time.seconds(), TimeValue.DAY_SECONDS)
                    : time.seconds() * MICROS + time.nanos() / 1_000);
        });
    }
}
