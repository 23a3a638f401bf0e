package moldau.tables.columns;

import moldau.records.format.ValueType;
import moldau.records.format.ValueType.Simple;
import org.apache.iceberg.types.Type;
import org.apache.iceberg.types.Types;

/// Which column holds the values of a type that has no parts.
///
/// Numbers get the widest column of their kind at once, because PyIceberg and polars stumble over columns that Iceberg
/// has widened. Times of day and durations become strings, because several engines have no type for them.
final class ColumnTypes {
    private static final int DIGITS = ValueType.Decimal.USUAL_DIGITS_MAX;

    private ColumnTypes() {}

    /// The type of a new column; null if the schema leaves the type open, allows several, or gives it parts.
    static Type of(ValueType declared) {
        return switch (declared) {
            case Simple.BOOLEAN -> Types.BooleanType.get();
            case Simple.INT32, Simple.INT64 -> Types.LongType.get();
            case Simple.FLOAT, Simple.DOUBLE -> Types.DoubleType.get();
            case Simple.TEXT -> Types.StringType.get();
            case Simple.BYTES -> Types.BinaryType.get();
            case ValueType.Decimal decimal -> decimal.equals(ValueType.Decimal.VARYING) ? Types.StringType.get()
                    : Types.DecimalType.of(DIGITS, decimal.scale());
            case ValueType.Time time -> switch (time.kind()) {
                case DATE -> Types.DateType.get();
                case LOCAL_DATE_TIME -> Types.TimestampType.withoutZone();
                case INSTANT -> Types.TimestampType.withZone();
                case TIME_OF_DAY, DURATION -> Types.StringType.get();
            };
            default -> null;
        };
    }

    /// Whether a column has this very type. It may be narrower than a new column would be.
    static boolean isOf(Type column, ValueType declared) {
        return column.equals(of(declared)) || switch (column) {
            case Types.IntegerType _ -> declared == Simple.INT32;
            case Types.FloatType _ -> declared == Simple.FLOAT;
            case Types.DecimalType have -> declared instanceof ValueType.Decimal it
                    && of(it) instanceof Types.DecimalType
                    && it.scale() == have.scale() && it.precision() <= have.precision();
            default -> false;
        };
    }

    /// The type that holds both a column's values and these, or null if they are of different kinds.
    static Type common(Type column, ValueType declared) {
        if (isOf(column, declared)) return column;
        Type have = switch (column) {
            case Types.IntegerType _ -> Types.LongType.get();
            case Types.FloatType _ -> Types.DoubleType.get();
            default -> column;
        };
        Type wanted = of(declared);
        if (wanted == null) return null;
        Type common = wider(have, wanted, declared);
        return common != null ? common : wider(wanted, have, declared);
    }

    /// Returns what holds the values of both, unless `one` is narrower than `other` or of another kind.
    private static Type wider(Type one, Type other, ValueType declared) {
        return switch (one) {
            case Types.LongType _ when other instanceof Types.LongType -> one;
            case Types.DoubleType _ when other instanceof Types.LongType || other instanceof Types.DoubleType -> one;
            case Types.DecimalType it when other instanceof Types.LongType -> Types.DecimalType.of(DIGITS, it.scale());
            case Types.DecimalType it when other instanceof Types.DecimalType second ->
                    Types.DecimalType.of(DIGITS, Math.max(it.scale(), second.scale()));
            case Types.BinaryType _ when other instanceof Types.StringType ->
                    declared == Simple.TEXT || declared == Simple.BYTES ? one : null;
            default -> null;
        };
    }
}
