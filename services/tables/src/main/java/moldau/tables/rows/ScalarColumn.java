package moldau.tables.rows;

import java.math.BigDecimal;
import java.util.Base64;
import java.util.Objects;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import moldau.records.format.DataType;
import moldau.records.format.Declaration;
import moldau.records.format.SchemaType;
import org.apache.iceberg.types.Type;
import org.apache.iceberg.types.Types;

/// The column type for a value that has no parts, and the check of its cells.
record ScalarColumn(Type type, Cell cell) {
    private static final int DIGITS_MAX = 38;
    private static final Pattern DIGITS = Pattern.compile("-?\\d{1,80}(\\.\\d{1,80})?");
    private static final Set<String> NOT_FINITE = Set.of("NaN", "Infinity", "-Infinity");

    /// Returns null if the schema leaves the type open, or allows several.
    ///
    /// @param path names the field in errors
    static ScalarColumn of(Declaration declared, SchemaType format, String path) {
        boolean isProtobuf = format == SchemaType.PROTOBUF;
        return switch (declared.type()) {
            case DataType.Simple simple -> switch (simple) {
                case ANY -> null;
                case BOOLEAN -> new ScalarColumn(Types.BooleanType.get(), (value, out) -> {
                    if (!(value instanceof Boolean flag)) throw Misfit.of(path, "true or false", value);
                    out.ascii(flag.toString());
                });
                case INT32 -> integer(Types.IntegerType.get(), Integer.SIZE, isProtobuf, path);
                case INT64 -> integer(Types.LongType.get(), Long.SIZE, isProtobuf, path);
                case FLOAT -> real(Types.FloatType.get(), path);
                case DOUBLE -> real(Types.DoubleType.get(), path);
                case TEXT -> text(!declared.symbols().isEmpty(), path);
                case BYTES -> binary(path);
                case DATE -> TimeColumns.date(path);
            };
            case DataType.Decimal(int precision, int scale) -> decimal(precision, scale, ScalarColumn::digits, path);
            case DataType.Time time -> TimeColumns.of(time, format == SchemaType.AVRO, path);
            case DataType.Logical logical when logical.isDecimal() ->
                    decimal(DIGITS_MAX, logical.scale(), logical::meaningOf, path);
            case DataType.Logical logical -> TimeColumns.of(logical, declared.connect().name(), path);
            default -> null;
        };
    }

    /// @param mayBeQuoted as Protobuf's JSON has the integers of 64 bits
    private static ScalarColumn integer(Type type, int bits, boolean mayBeQuoted, String path) {
        return new ScalarColumn(type, (value, out) -> {
            Long number = switch (value) {
                case Long own -> own;
                case BigDecimal decimal -> whole(decimal);
                case String _ when mayBeQuoted && digits(value) instanceof BigDecimal decimal -> whole(decimal);
                default -> null;
            };
            if (number == null || bits == Integer.SIZE && number != number.intValue()) {
                throw Misfit.of(path, "an integer of " + bits + " bits", value);
            }
            out.number(number);
        });
    }

    static Long whole(BigDecimal number) {
        try {
            return number.longValueExact();
        } catch (ArithmeticException _) {
            return null;
        }
    }

    private static ScalarColumn real(Type type, String path) {
        boolean isFloat = type.typeId() == Type.TypeID.FLOAT;
        return new ScalarColumn(type, (value, out) -> {
            if (value instanceof String word && NOT_FINITE.contains(word)) {
                out.ascii(word);
                return;
            }
            if (!(value instanceof Number number)) throw Misfit.of(path, "a number", value);
            // A float is written as the double that it equals, so that a column which is widened later agrees.
            double real = isFloat ? number.floatValue() : number.doubleValue();
            if (Double.isInfinite(real) && number instanceof BigDecimal) throw Misfit.of(path, "a " + type, value);
            out.ascii(Double.toString(real));
        });
    }

    /// @param isEnum of Protobuf, which gives the number of a symbol that the schema lacks
    private static ScalarColumn text(boolean isEnum, String path) {
        return new ScalarColumn(Types.StringType.get(), (value, out) -> {
            if (!(value instanceof String || isEnum)) throw Misfit.of(path, "a string", value);
            out.text(value.toString());
        });
    }

    static ScalarColumn binary(String path) {
        return new ScalarColumn(Types.BinaryType.get(), (value, out) -> {
            try {
                if (value instanceof String text) out.binary(Base64.getDecoder().decode(text));
                else if (value instanceof byte[] bytes) out.binary(bytes);
                else throw Misfit.of(path, "bytes in Base64", value);
            } catch (IllegalArgumentException _) {
                throw Misfit.of(path, "bytes in Base64", value);
            }
        });
    }

    /// A decimal whose scale Iceberg cannot hold, or varies, becomes a string with all its digits.
    ///
    /// @param meaning gives a `BigDecimal`, or anything else for a value that is no number
    private static ScalarColumn decimal(int precision, Integer scale, UnaryOperator<Object> meaning, String path) {
        if (scale == null || scale < 0 || scale > DIGITS_MAX) {
            return new ScalarColumn(Types.StringType.get(), (value, out) -> {
                if (!(meaning.apply(value) instanceof BigDecimal number)) throw Misfit.of(path, "a decimal", value);
                out.text((number.scale() > DIGITS_MAX ? number.stripTrailingZeros() : number).toPlainString());
            });
        }
        Types.DecimalType type = Types.DecimalType.of(Math.min(precision, DIGITS_MAX), scale);
        return new ScalarColumn(type, (value, out) -> {
            Object number = meaning.apply(value);
            BigDecimal exact = number instanceof BigDecimal it ? withScale(it, scale) : null;
            if (exact == null || exact.precision() > type.precision()) {
                throw Misfit.of(path, "a " + type, Objects.requireNonNullElse(number, value));
            }
            // Up to this scale both give the same text, and the first is faster.
            out.text(scale <= 6 ? exact.toString() : exact.toPlainString());
        });
    }

    private static BigDecimal withScale(BigDecimal number, int scale) {
        try {
            return number.setScale(scale);
        } catch (ArithmeticException _) {
            return null;
        }
    }

    private static Object digits(Object value) {
        return value instanceof String text && DIGITS.matcher(text).matches() ? new BigDecimal(text) : value;
    }
}
