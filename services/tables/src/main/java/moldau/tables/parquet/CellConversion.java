package moldau.tables.parquet;

import static moldau.tables.parquet.ColumnSql.joined;
import static moldau.tables.parquet.ColumnSql.part;
import static moldau.tables.parquet.RoundDatabase.literal;
import static moldau.tables.parquet.RoundDatabase.name;

import java.util.function.IntPredicate;
import org.apache.iceberg.types.Type;
import org.apache.iceberg.types.Types;
import org.apache.iceberg.types.Types.NestedField;

/// The SQL that makes cells of one type into cells of another. Fields are paired by their ids, because names change.
///
/// @param becomesJson tells the ids of the places that are to hold their present values as JSON text
record CellConversion(IntPredicate becomesJson) {
    static final CellConversion PLAIN = new CellConversion(_ -> false);

    /// The cell of a row's column, which is null if the row lacks it.
    ///
    /// @param cast is `cast`, or `try_cast` to get null for each part that cannot be converted
    String column(Types.StructType from, NestedField to, String cast) {
        NestedField origin = from.field(to.fieldId());
        return origin == null ? nothing(to) : cell(name(origin.name()), origin.type(), to, cast, 0);
    }

    private static String nothing(NestedField field) {
        return "cast(null as " + ColumnSql.type(field.type()) + ")";
    }

    private String cell(String cell, Type from, NestedField to, String cast, int depth) {
        if (becomesJson.test(to.fieldId())) return "cast(" + json(cell, from, depth) + " as varchar)";
        // Each expression for a part reserves memory for all that is inside it, which wide records cannot afford.
        if (onlyGrows(from, to)) return "cast(" + cell + " as " + ColumnSql.type(to.type()) + ")";
        String item = "item" + depth;
        return switch (to.type()) {
            case Types.StructType struct when from instanceof Types.StructType origin ->
                    "case when " + cell + " is not null then {" + joined(struct, each -> literal(each.name()) + ": "
                            + (origin.field(each.fieldId()) instanceof NestedField it
                                    ? cell(part(cell, it.name()), it.type(), each, cast, depth) : nothing(each)))
                            + "} end";
            case Types.ListType list when from instanceof Types.ListType origin ->
                    forEach(cell, item, cell(item, origin.elementType(), list.fields().getFirst(), cast, depth + 1));
            case Types.MapType map when from instanceof Types.MapType origin -> entries(cell, item,
                    cell(part(item, "value"), origin.valueType(), map.fields().getLast(), cast, depth + 1));
            case Types.BinaryType _ when from instanceof Types.StringType -> "encode(" + cell + ")";
            case Type type -> cast + "(" + cell + " as " + ColumnSql.type(type) + ")";
        };
    }

    /// Whether a place has at most got new fields. DuckDB's cast then does, which pairs fields by their names and needs
    /// one pair in each struct.
    private boolean onlyGrows(Type from, NestedField to) {
        if (becomesJson.test(to.fieldId())) return false;
        if (from.isPrimitiveType()) return from instanceof Types.UnknownType || from.equals(to.type());
        return from.typeId() == to.type().typeId() && from.asNestedType().fields().stream().allMatch(each ->
                to.type().asNestedType().field(each.fieldId()) instanceof NestedField later
                        && (!from.isStructType() || later.name().equals(each.name())) && onlyGrows(each.type(), later));
    }

    /// A cell as JSON, with times and bytes as records spell them.
    static String json(String cell, Type type, int depth) {
        return "to_json(" + spelled(cell, type, depth) + ")";
    }

    private static String spelled(String cell, Type type, int depth) {
        String item = "item" + depth;
        return switch (type) {
            case Types.StructType struct -> "case when " + cell + " is not null then {" + joined(struct, each ->
                    literal(each.name()) + ": " + spelled(part(cell, each.name()), each.type(), depth)) + "} end";
            case Types.ListType list -> forEach(cell, item, spelled(item, list.elementType(), depth + 1));
            case Types.MapType map -> entries(cell, item, spelled(part(item, "value"), map.valueType(), depth + 1));
            case Types.BinaryType _ -> "base64(" + cell + ")";
            // DuckDB would make a double of it.
            case Types.DecimalType _ -> "cast(cast(" + cell + " as varchar) as json)";
            case Types.TimestampType time ->
                    "replace(cast(make_timestamp(epoch_us(" + cell + ")) as varchar), ' ', 'T')"
                    + (time.shouldAdjustToUTC() ? " || 'Z'" : "");
            default -> cell;
        };
    }

    private static String forEach(String list, String item, String element) {
        return "list_transform(" + list + ", lambda " + item + ": " + element + ")";
    }

    private static String entries(String map, String item, String value) {
        return "map_from_entries(" + forEach("map_entries(" + map + ")", item,
                "{'key': " + part(item, "key") + ", 'value': " + value + "}") + ")";
    }
}
