package moldau.tables.rows;

import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.function.Function;
import moldau.records.format.ValueType;
import moldau.records.format.ValueType.Simple;
import moldau.tables.rows.FieldCells.FieldCell;
import org.apache.iceberg.types.Type;
import org.apache.iceberg.types.Types;

/// The cells for a change that arrives after its column has become another kind of number. The database has rounded the
/// value since, and `CellConversion` has done the same to the rows that arrived in time.
final class CastCells {
    /// No column has more digits before or after its point, and rounding a number such as 1e999999999 would not end.
    private static final int DIGITS_MAX = 400;

    private CastCells() {}

    /// @param plain writes only what its column holds exactly
    static Cell of(FieldCell plain) {
        Type column = plain.binding().column();
        // PostgreSQL rounds a float to the even integer, and all else away from zero.
        RoundingMode toInteger = plain.binding().declared() instanceof ValueType.Decimal ? RoundingMode.HALF_UP
                : RoundingMode.HALF_EVEN;
        return switch (column) {
            case Types.LongType _ ->
                    cast(plain, Simple.INT64, number -> number.setScale(0, toInteger).longValueExact());
            case Types.DecimalType type -> cast(plain, new ValueType.Decimal(type.precision(), type.scale()),
                    number -> number.setScale(type.scale(), RoundingMode.HALF_UP));
            default -> plain.cell();
        };
    }

    private static Cell cast(FieldCell plain, ValueType type, Function<BigDecimal, Object> rounding) {
        Cell cell = ScalarCells.of(type, plain.binding().column(), plain.path());
        return (value, out) -> {
            try {
                var number = new BigDecimal(value instanceof Boolean flag ? flag ? "1" : "0" : value.toString());
                if (Math.abs(number.scale()) <= DIGITS_MAX) return cell.write(rounding.apply(number), out);
            } catch (NumberFormatException | ArithmeticException _) {
                // The plain cell says what is wrong with it.
            }
            return plain.cell().write(value, out);
        };
    }
}
