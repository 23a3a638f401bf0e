package moldau.tables.parquet;

import static moldau.tables.parquet.RoundDatabase.literal;
import static moldau.tables.parquet.RoundDatabase.name;

import java.util.ArrayList;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;
import moldau.records.json.PlainJson;
import moldau.tables.rows.RowFile;
import org.apache.iceberg.Schema;
import org.apache.iceberg.types.Type;
import org.apache.iceberg.types.Types;
import org.apache.iceberg.types.Types.NestedField;

/// A table's columns in DuckDB's SQL.
final class ColumnSql {
    private ColumnSql() {}

    /// A query for the rows of a `RowFile`, with the types of their columns.
    ///
    /// @param extras the types of further fields, by their names
    static String read(RowFile rows, Schema schema, Map<String, String> extras) {
        var types = new ArrayList<String>();
        var cells = new ArrayList<String>();
        for (NestedField each : schema.columns()) {
            types.add(literal(each.fieldId()) + ": " + literal(stagedType(each.type())));
            cells.add(converted(name(each.fieldId()), each.type(), 0) + " as " + name(each.name()));
        }
        extras.forEach((field, type) -> {
            types.add(literal(field) + ": " + literal(type));
            cells.add(name(field));
        });
        return "select " + String.join(", ", cells) + " from read_json("
                + rows.paths().stream().map(RoundDatabase::literal).collect(Collectors.joining(", ", "[", "]"))
                + ", format = 'newline_delimited', hive_partitioning = false, maximum_object_size = "
                + Math.max(rows.longestRow(), 1 << 20) + ", columns = {" + String.join(", ", types) + "})";
    }

    /// The value of one cell, as a `RowFile` spells it.
    static String constant(String spelled, Type type) {
        String staged = "from_json(" + literal("{\"v\":" + spelled + "}") + ", "
                + literal(PlainJson.write(Map.of("v", stagedType(type)))) + ")";
        return converted(part(staged, "v"), type, 0);
    }

    /// A date or a timestamp as the integer that Iceberg stores, or an integer itself. Null for other columns.
    static String count(NestedField column) {
        return switch (column.type().typeId()) {
            case INTEGER, LONG -> name(column.name());
            case DATE -> "(" + name(column.name()) + " - date '1970-01-01')";
            case TIMESTAMP -> "epoch_us(" + name(column.name()) + ")";
            default -> null;
        };
    }

    /// The value of `COPY`'s option `field_ids`. Readers find a column in a file by its id.
    static String fieldIds(Schema schema) {
        return "{" + innerIds(schema.asStruct()) + "}";
    }

    private static String innerIds(Type.NestedType type) {
        return type.fields().stream().map(each -> name(each.name()) + ": " + (each.type().isPrimitiveType()
                ? each.fieldId() : "{__duckdb_field_id: " + each.fieldId() + ", "
                        + innerIds(each.type().asNestedType()) + "}")).collect(Collectors.joining(", "));
    }

    static String type(Type type) {
        return switch (type) {
            case Types.StructType struct ->
                    "struct(" + joined(struct, each -> name(each.name()) + " " + type(each.type())) + ")";
            case Types.ListType list -> type(list.elementType()) + "[]";
            case Types.MapType map -> "map(varchar, " + type(map.valueType()) + ")";
            case Types.TimestampType time -> time.shouldAdjustToUTC() ? "timestamptz" : "timestamp";
            case Types.LongType _ -> "bigint";
            case Types.StringType _ -> "varchar";
            case Types.BinaryType _ -> "blob";
            // Both spell boolean, int, float, double, date and decimal(P, S) alike.
            default -> type.toString();
        };
    }

    private static String stagedType(Type type) {
        return switch (type) {
            case Types.StructType struct ->
                    "struct(" + joined(struct, each -> name(each.fieldId()) + " " + stagedType(each.type())) + ")";
            case Types.ListType list -> stagedType(list.elementType()) + "[]";
            case Types.MapType map -> "struct(" + RowFile.ENTRY_KEY + " varchar, " + RowFile.ENTRY_VALUE + " "
                    + stagedType(map.valueType()) + ")[]";
            case Types.TimestampType _ -> "bigint";
            case Types.DateType _ -> "int";
            case Types.BinaryType _, Types.DecimalType _ -> "varchar";
            default -> type(type);
        };
    }

    private static String converted(String staged, Type type, int depth) {
        String item = "item" + depth;
        String forEach = "list_transform(" + staged + ", lambda " + item + ": ";
        return switch (type) {
            case Types.StructType struct -> "case when " + staged + " is not null then {" + joined(struct, each ->
                    literal(each.name()) + ": " + converted(part(staged, each.fieldId()), each.type(), depth))
                    + "} end";
            case Types.ListType list -> forEach + converted(item, list.elementType(), depth + 1) + ")";
            case Types.MapType map -> "map_from_entries(" + forEach + "{'key': " + part(item, RowFile.ENTRY_KEY)
                    + ", 'value': " + converted(part(item, RowFile.ENTRY_VALUE), map.valueType(), depth + 1) + "}))";
            case Types.TimestampType time ->
                    (time.shouldAdjustToUTC() ? "make_timestamptz(" : "make_timestamp(") + staged + ")";
            case Types.DateType _ -> "(date '1970-01-01' + " + staged + ")";
            case Types.BinaryType _ -> "from_base64(" + staged + ")";
            case Types.DecimalType _ -> "cast(" + staged + " as " + type + ")";
            default -> staged;
        };
    }

    static String part(String struct, Object field) {
        return "struct_extract(" + struct + ", " + literal(field) + ")";
    }

    static String joined(Types.StructType struct, Function<NestedField, String> text) {
        return struct.fields().stream().map(text).collect(Collectors.joining(", "));
    }
}
