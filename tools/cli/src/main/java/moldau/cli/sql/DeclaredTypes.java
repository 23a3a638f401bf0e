package moldau.cli.sql;

import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.Set;
import moldau.records.format.DataType;

/// Converts a schema's types to SQL types. Untyped and recursive parts become [ColumnType#UNKNOWN], and are then
/// inferred from the records.
final class DeclaredTypes {
    private final Set<DataType> enclosing = new HashSet<>();
    /// Limits the size of the result. Nested record types that each use the next one twice would expand exponentially.
    private int partsLeft = TypeWidening.STRUCT_SIZE_MAX;

    private DeclaredTypes() {}

    static SqlType of(DataType declared) {
        return declared == DataType.Simple.ANY ? ColumnType.UNKNOWN : new DeclaredTypes().convert(declared, 0);
    }

    private SqlType convert(DataType declared, int depth) {
        if (depth >= TypeWidening.DEPTH_MAX || partsLeft-- <= 0) return ColumnType.UNKNOWN;
        return switch (declared) {
            case DataType.Simple simple -> simple(simple);
            case DataType.Decimal(int _, int scale) -> decimal(scale);
            case DataType.Logical logical -> {
                if (!logical.isDecimal()) yield convert(logical.spelled(), depth);
                boolean isByValues = logical.scale() == null || logical.scale() > SqlType.Decimal.DIGITS_MAX;
                yield decimal(isByValues ? 0 : logical.scale());
            }
            case DataType.Time time -> switch (time.kind()) {
                case INSTANT -> ColumnType.TIME;
                case LOCAL_DATE_TIME -> ColumnType.LOCAL_TIME;
                case TIME_OF_DAY -> ColumnType.TIME_OF_DAY;
            };
            case DataType.ListOf list -> new SqlType.ListOf(convert(list.element(), depth + 1));
            case DataType.MapOf map -> new SqlType.MapOf(convert(map.element(), depth + 1));
            case DataType.OneOf _, DataType.Evolved _ ->
                    TypeWidening.union(declared.branches().stream().map(each -> convert(each, depth)).toList());
            case DataType.Fields record -> struct(record, depth + 1);
        };
    }

    private static SqlType decimal(int scale) {
        return scale > SqlType.Decimal.DIGITS_MAX ? ColumnType.TEXT_AND_NUMBERS
                : new SqlType.Decimal(Math.max(0, scale), ColumnType.TEXT_AND_NUMBERS);
    }

    /// Numbers of 32 bits get the wider types, so that a product of two does not overflow.
    private static SqlType simple(DataType.Simple declared) {
        return switch (declared) {
            case ANY -> ColumnType.UNKNOWN;
            case BOOLEAN -> ColumnType.BOOLEAN;
            case INT32, INT64 -> ColumnType.INTEGER;
            case FLOAT, DOUBLE -> ColumnType.REAL;
            case TEXT, BYTES -> ColumnType.TEXT;
            case DATE -> ColumnType.DATE;
        };
    }

    private SqlType struct(DataType.Fields record, int depth) {
        if (!enclosing.add(record)) return ColumnType.UNKNOWN;
        var fields = new LinkedHashMap<String, SqlType>();
        record.types().forEach((name, type) -> fields.put(name, convert(type, depth)));
        enclosing.remove(record);
        return TypeWidening.struct(fields);
    }
}
