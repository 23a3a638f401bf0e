package moldau.registry.format;

import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import moldau.registry.format.DataType.Simple;
import moldau.registry.format.DataType.Time;
import org.apache.avro.LogicalTypes;
import org.apache.avro.Schema;

/// Finds the [DataType] of an Avro schema.
final class AvroTypes {
    private final Map<Schema, DataType> records = new IdentityHashMap<>();

    DataType of(Schema schema) {
        if (schema.getLogicalType() instanceof LogicalTypes.Decimal decimal) {
            return new DataType.Decimal(decimal.getPrecision(), decimal.getScale());
        }
        return switch (schema.getType()) {
            case NULL -> Simple.ANY;
            case BOOLEAN -> Simple.BOOLEAN;
            case INT -> timeOr(Simple.INT32, schema);
            case LONG -> timeOr(Simple.INT64, schema);
            case FLOAT -> Simple.FLOAT;
            case DOUBLE -> Simple.DOUBLE;
            case STRING, ENUM -> Simple.TEXT;
            case BYTES, FIXED -> Simple.BYTES;
            case ARRAY -> new DataType.ListOf(of(schema.getElementType()));
            case MAP -> new DataType.MapOf(of(schema.getValueType()));
            case UNION -> DataType.oneOf(schema.getTypes().stream().map(this::of).toList());
            case RECORD -> records.containsKey(schema) ? records.get(schema) : record(schema);
        };
    }

    private DataType record(Schema schema) {
        var fields = new DataType.Fields(schema.getFullName());
        records.put(schema, fields);
        for (Schema.Field each : schema.getFields()) fields.add(each.name(), of(each.schema()), details(each.schema()));
        return fields;
    }

    private static DataType.Details details(Schema field) {
        List<Schema> types = field.isUnion() ? field.getTypes().stream().filter(each -> !each.isNullable()).toList()
                : List.of(field);
        return new DataType.Details(!field.isNullable(),
                types.size() == 1 ? types.getFirst().getObjectProps() : Map.of());
    }

    private static DataType timeOr(Simple number, Schema schema) {
        String name = schema.getLogicalType() == null ? "" : schema.getLogicalType().getName();
        int digits = name.endsWith("-millis") ? 3 : name.endsWith("-micros") ? 6 : 9;
        if (name.equals("date")) return Simple.DATE;
        if (name.startsWith("time-")) return new Time(Time.Kind.TIME_OF_DAY, digits);
        if (name.startsWith("local-timestamp-")) return new Time(Time.Kind.LOCAL_DATE_TIME, digits);
        return name.startsWith("timestamp-") ? new Time(Time.Kind.INSTANT, digits) : number;
    }
}
