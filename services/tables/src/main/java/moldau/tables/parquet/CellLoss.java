package moldau.tables.parquet;

import static moldau.tables.parquet.ColumnSql.part;

import java.util.Objects;
import java.util.function.IntPredicate;
import java.util.stream.Collectors;
import org.apache.iceberg.types.Type;
import org.apache.iceberg.types.Types;
import org.apache.iceberg.types.Types.NestedField;

/// The SQL that tells whether a [CellConversion] loses a value, at any depth of a cell.
enum CellLoss {
    /// The new type cannot hold the value.
    FAILS,
    /// An integer has no double that equals it.
    ROUNDS;

    /// Returns null if no cell of these types can lose a value in this way.
    ///
    /// @param becomesJson as in [CellConversion]
    String in(String cell, Type from, NestedField to, IntPredicate becomesJson) {
        if (becomesJson.test(to.fieldId()) || from.equals(to.type())) return null;
        String item = "item" + to.fieldId();
        return switch (to.type()) {
            case Types.StructType struct when from instanceof Types.StructType origin -> {
                String any = origin.fields().stream().filter(each -> struct.field(each.fieldId()) != null)
                        .map(each -> in(part(cell, each.name()), each.type(), struct.field(each.fieldId()),
                                becomesJson))
                        .filter(Objects::nonNull).collect(Collectors.joining(" or "));
                yield any.isEmpty() ? null : "(" + any + ")";
            }
            case Types.ListType list when from instanceof Types.ListType origin ->
                    inAny(cell, item, in(item, origin.elementType(), list.fields().getFirst(), becomesJson));
            case Types.MapType map when from instanceof Types.MapType origin -> inAny("map_values(" + cell + ")", item,
                    in(item, origin.valueType(), map.fields().getLast(), becomesJson));
            case Types.BinaryType _ when from instanceof Types.StringType -> null;
            case Type type -> inWhole(cell, from, type);
        };
    }

    private static String inAny(String list, String item, String condition) {
        return condition == null ? null : "len(list_filter(" + list + ", lambda " + item + ": " + condition + ")) > 0";
    }

    private String inWhole(String cell, Type from, Type to) {
        return switch (this) {
            case FAILS -> "(%s is not null and try_cast(%1$s as %s) is null)".formatted(cell, ColumnSql.type(to));
            case ROUNDS -> from instanceof Types.LongType && to instanceof Types.DoubleType
                    ? "cast(cast(%s as double) as hugeint) <> %1$s".formatted(cell) : null;
        };
    }
}
